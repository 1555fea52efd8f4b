package io.rvi.bench.cli;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Implements {@code rvi help} by running the named command with {@code --help}. picocli's own help
 * command does not run the command, so it would miss the options of commands that parse their own
 * arguments.
 */
@Command(description = "Print the options and examples of a command.")
final class HelpCommand implements Callable<Integer> {
  @Parameters(arity = "0..1", paramLabel = "COMMAND", description = "The command to explain.")
  private @Nullable String name;

  @Spec private @Nullable CommandSpec spec;

  private final ToIntFunction<List<String>> rvi;

  /**
   * Creates the command. {@code rvi} is the function that runs a command line and returns its exit
   * code.
   */
  HelpCommand(ToIntFunction<List<String>> rvi) {
    this.rvi = rvi;
  }

  @Override
  public Integer call() {
    if (name == null) {
      return rvi.applyAsInt(List.of("--help"));
    }
    CommandLine root = Objects.requireNonNull(spec).root().commandLine();
    if (!root.getSubcommands().containsKey(name)) {
      throw new UnmatchedArgumentException(root, List.of(name));
    }
    return rvi.applyAsInt(List.of(name, "--help"));
  }
}
