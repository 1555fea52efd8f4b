package io.rvi.bench.jmh;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.openjdk.jmh.Main;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.NoBenchmarksException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.VerboseMode;

/** JMH's command line, extended by configuration files and a summary of the results. */
public final class JmhCommand {
  /** JMH's exit code for a failed benchmark or an option that it cannot parse. */
  private static final int FAILED = 1;

  private static final int USAGE = 2;

  private static final String HELP =
      """
        -c, --config <file>         Read backend, backend settings, replicas, flush,
                                    recordBytes, topology and work from a YAML file, as
                                    "rvi run" does. RVI_* variables override the file,
                                    and -p overrides both.
      """;

  private final PrintStream out;
  private final PrintStream err;

  /** The streams take the summary and warnings; JMH itself writes to standard output. */
  public JmhCommand(PrintStream out, PrintStream err) {
    this.out = out;
    this.err = err;
  }

  /**
   * Runs JMH and returns the exit code.
   *
   * @throws io.rvi.bench.config.ConfigException when the file or a variable is invalid
   */
  public int run(List<String> arguments, Map<String, String> environment) throws IOException {
    List<String> forJmh = new ArrayList<>(arguments);
    Path file = JmhOptions.removeFile(forJmh);
    Optional<String> complaint = MisspelledOption.in(forJmh);
    if (complaint.isPresent()) {
      err.println("error: " + complaint.get());
      return USAGE;
    }
    try {
      JmhOptions options = new JmhOptions(forJmh);
      if (options.shouldHelp()) {
        options.showHelp();
        out.print(HELP);
      } else if (options.shouldList()
          || options.shouldListProfilers()
          || options.shouldListResultFormats()) {
        Main.main(forJmh.toArray(String[]::new));
      } else {
        List<String> warnings = new ArrayList<>(options.configure(file, environment));
        warnings.addAll(MisspelledOption.unused(options));
        execute(options, warnings);
      }
      return 0;
    } catch (CommandLineOptionException e) {
      err.println("error: " + e.getMessage() + "; -h lists the options");
    } catch (NoBenchmarksException e) {
      err.println("error: no benchmark is selected; -l lists them");
    } catch (RunnerException e) {
      e.printStackTrace(err);
    }
    return FAILED;
  }

  private void execute(JmhOptions options, List<String> warnings) throws RunnerException {
    warnings.forEach(warning -> err.println("warning: " + warning));
    if (options.shouldListWithParams()) {
      new Runner(options).listWithParams(options);
      return;
    }
    Collection<RunResult> results = new Runner(options).run();
    if (options.verbosity().orElse(VerboseMode.NORMAL) != VerboseMode.SILENT) {
      SummaryTable.lines(results).forEach(out::println);
      // JMH's output has long since pushed the first copy off the screen.
      warnings.forEach(warning -> out.println("warning: " + warning));
    }
  }
}
