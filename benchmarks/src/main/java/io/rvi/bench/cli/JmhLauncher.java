package io.rvi.bench.cli;

import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.cli.jmh.JmhCommand;
import io.rvi.bench.cli.jmh.JmhCommand.Purpose;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ShellWords;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import java.io.IOException;
import java.util.List;

/** Runs JMH in this process, for both {@code rvi jmh} and {@code java -jar benchmarks.jar}. */
final class JmhLauncher {
  private final Context context;

  JmhLauncher(Context context) {
    this.context = context;
  }

  /** Runs JMH with this process's streams and environment, and returns the exit code. */
  public static int runStandalone(List<String> options) throws IOException {
    Terminal terminal = Terminal.ofProcess("", System.getenv().getOrDefault("NO_COLOR", ""));
    String jar = "java -jar " + ShellWords.quoted(System.getProperty("java.class.path"));
    try {
      return terminal.finish(
          new JmhCommand(Purpose.PLAIN, terminal, System.getenv(), jar, VersionProvider.version())
              .run(options));
    } catch (ConfigException e) {
      return new ErrorReporter(terminal).report(e, false);
    }
  }

  int run(Purpose purpose, List<String> options) {
    Terminal terminal = context.terminal();
    try {

      String launcher = ShellCommand.of(List.of());
      return new JmhCommand(
              purpose, terminal, context.environment(), launcher, VersionProvider.version())
          .run(options);
    } catch (BundleException e) {
      return new ErrorReporter(terminal).report(e, false);
    } catch (IOException e) {
      terminal.complain("JMH: " + e.getMessage());
      return ExitCode.INTERNAL;
    }
  }
}
