package io.rvi.bench.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The top-level {@code rvi} command. */
@Command(
    name = "rvi",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    versionProvider = VersionProvider.class,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Compare Raft and ISR log replication under the same load, faults and settings.",
      ""
    },
    footer = {
      "",
      "Exit codes: 0 success, 1 internal error, 2 usage, 3 configuration,",
      "4 safety violation, 5 result contradicts the model, 6 machine unfit,",
      "7 run invalid, 8 verification failed, 130 interrupted."
    })
final class RootCommand {
  /**
   * Whether {@code --verbose} was given. {@link ErrorReporter} reads this option from the parsed
   * arguments, not from this field.
   */
  @Option(
      names = "--verbose",
      scope = ScopeType.INHERIT,
      description = "Show more detail, and the stack trace of a failure.")
  private boolean verbose;

  boolean isVerbose() {
    return verbose;
  }
}
