package io.rvi.bench.jmh;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.internal.input.Problems;
import io.rvi.bench.internal.trial.LostRecordsException;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openjdk.jmh.Main;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.ProfilersFailedException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.VerboseMode;

/** JMH's command line, extended by configuration files and a summary of the results. */
public final class JmhCommand {
  /** JMH's exit code for a failed benchmark. */
  private static final int FAILED = 1;

  private static final int USAGE = 2;
  private static final int SAFETY = 4;
  private static final int MACHINE = 6;

  private static final String HELP =
      """
        -c, --config <file>         Read backend, backend settings, replicas, flush,
                                    recordBytes, partitions, producers, consumers,
                                    workload, topology and work from a YAML file, as
                                    "rvi run" does. RVI_* variables override the file,
                                    and -p overrides both.

        -p workload=<file>          Set the parameters from an OpenMessaging Benchmark
                                    workload file.
        -p hosts=<a,b,c>            With -p topology=hosts, run the nodes on these SSH
                                    hosts. The other keys of that topology work too.
      """;

  private final PrintStream out;
  private final PrintStream err;

  /**
   * Creates a command that prints its summary, warnings and errors to the given streams. JMH itself
   * writes to standard output.
   */
  public JmhCommand(PrintStream out, PrintStream err) {
    this.out = out;
    this.err = err;
  }

  /**
   * Runs JMH and returns the exit code.
   *
   * @throws ConfigException if the configuration file or an environment variable is invalid
   */
  public int run(List<String> arguments, Map<String, String> environment) throws IOException {
    List<String> forJmh = new ArrayList<>(arguments);
    Path file = JmhOptions.removeFile(forJmh);
    JmhOptions options;
    try {
      options = new JmhOptions(forJmh);
    } catch (CommandLineOptionException | IllegalArgumentException | IllegalStateException e) {
      String message =
          String.valueOf(e.getMessage())
              .replaceAll("\\s+", " ")
              .replaceFirst("No enum constant \\S*\\.", "unknown value ");
      return fail(USAGE, message + "; -h lists the options");
    }
    if (options.shouldHelp()) {
      options.showHelp();
      out.print(HELP);
      return 0;
    }
    boolean lists =
        options.shouldList() || options.shouldListProfilers() || options.shouldListResultFormats();
    List<String> warnings =
        new ArrayList<>(lists ? List.of() : options.configure(file, environment));
    try {
      Selection selection = new Selection(options);
      if (lists) {
        Main.main(forJmh.toArray(String[]::new));
        return 0;
      }
      warnings.addAll(Preflight.prepare(options, selection));
      return execute(options, warnings);
    } catch (ConfigException e) {
      e.problems().forEach(problem -> err.println("error: " + problem));
      return USAGE;
    } catch (ProfilersFailedException e) {
      return fail(USAGE, "-prof: " + cause(e) + "; -lprof lists the profilers");
    } catch (RunnerException e) {
      return fail(LostRecordsException.isIn(e) ? SAFETY : FAILED, cause(e));
    }
  }

  private int execute(JmhOptions options, List<String> warnings)
      throws RunnerException, IOException {
    warnings.forEach(warning -> err.println("warning: " + warning));
    if (options.shouldListWithParams()) {
      new Runner(options).listWithParams(options);
      return 0;
    }
    Preflight.checkPaths(options);
    try {
      Preflight.install(options);
      Preflight.checkHosts(options);
    } catch (StartException e) {
      return fail(
          e.kind() == StartException.Kind.CONFIGURATION ? USAGE : MACHINE,
          String.valueOf(e.getMessage()));
    }
    Collection<RunResult> results = new Runner(options).run();
    if (options.verbosity().orElse(VerboseMode.NORMAL) != VerboseMode.SILENT) {
      SummaryTable.lines(results).forEach(out::println);
      // Repeat the warnings, because JMH's output has scrolled them off the screen.
      warnings.forEach(warning -> out.println("warning: " + warning));
    }
    // JMH ignores errors when it writes the result file, so check that the file is not empty.
    Path result = Path.of(options.getResult().orElse(""));
    if (!results.isEmpty() && Files.isRegularFile(result) && Files.size(result) == 0) {
      return fail(MACHINE, "nothing was written to " + result + "; is the disk full?");
    }
    return 0;
  }

  /**
   * Describes a failure in one line. JMH attaches a fork's failure as a suppressed exception, and
   * has already logged that exception's stack trace.
   */
  private static String cause(Throwable e) {
    Throwable wrapped = Objects.requireNonNullElse(e.getCause(), e);
    Throwable first = wrapped.getSuppressed().length > 0 ? wrapped.getSuppressed()[0] : wrapped;
    return first.toString().lines().findFirst().orElse("");
  }

  private int fail(int exitCode, String message) {
    err.println("error: " + Problems.oneLine(message));
    return exitCode;
  }
}
