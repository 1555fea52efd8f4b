package io.rvi.bench.jmh;

import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.ParitySheet;
import io.rvi.bench.config.internal.UserPaths;
import io.rvi.bench.internal.engine.TimeRange;
import io.rvi.bench.internal.input.Problems;
import io.rvi.bench.internal.input.ShellWords;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.Main;
import org.openjdk.jmh.runner.ProfilersFailedException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;

/** JMH's command line, extended by configuration files and a summary of the results. */
public final class JmhCommand {
  private static final String USAGE =
      """
      Usage: rvi jmh [BENCHMARK...] [OPTION...]
      Run JMH benchmarks, and write a result bundle. "java -jar benchmarks.jar" takes
      the same arguments and writes no bundle.

        BENCHMARK                   Part of a name, or a regular expression (default:
                                    LatencyByReplicas).
        -l, -lp                     List the benchmarks, or those and their parameters.
        -p <name>=<a,b>             Set a parameter, such as backend or replicas.
        -f <count>                  Measure on this many fresh clusters.
        -h                          List all of JMH's own options.
      """;

  private static final String EXIT_CODES =
      """

      Exit codes are those of "rvi run": 4 if acknowledged records were lost, 5 if the
      failures tolerated contradict the protocol, and 7 if a fork failed.
      """;

  private static final String HELP =
      """
        -c, --config <file>         Read the backends, their settings, the load, the
                                    warm-up and the repetitions from a YAML file, as
                                    "rvi run" does. RVI_* variables override the file,
                                    and -p and JMH's own options override both.

        -p workload=<file>          Set the parameters from an OpenMessaging Benchmark
                                    workload file.
        -p hosts=<a,b,c>            With -p topology=hosts, run the nodes on these SSH
                                    hosts. The other keys of that topology work too,
                                    and so do those of topology kubernetes.
        -p output=<dir>             Where "rvi jmh" writes its result bundle (default:
                                    results).
      """;

  private static final int PIPE_COLUMNS = 160;

  private final Terminal terminal;
  private final String launcher;
  private final PrintStream out;
  private final PrintStream err;

  /**
   * Creates a command. On a terminal, JMH's log is by default written to the bundle, if there is
   * one, instead of the screen.
   *
   * @param columns the terminal's width, or 0 if there is no terminal
   * @param launcher how the user started rvi or the jar, for suggested commands
   */
  public JmhCommand(PrintStream out, PrintStream err, int columns, String launcher) {
    this.terminal =
        new Terminal(out, err, columns > 0, false, columns > 0 ? columns : PIPE_COLUMNS);
    this.launcher = launcher;
    this.out = out;
    this.err = err;
  }

  /**
   * Runs JMH and returns the exit code.
   *
   * @throws ConfigException if the configuration file or an environment variable is invalid
   */
  public int run(List<String> arguments, Map<String, String> environment) throws IOException {
    return dispatch(arguments, environment, null, false);
  }

  /**
   * Like {@link #run}, but also checks that the backends have equivalent settings, and writes a
   * result bundle.
   *
   * @param version the version of rvi, which is recorded in the bundle
   */
  public int runWithBundle(List<String> arguments, Map<String, String> environment, String version)
      throws IOException {
    return dispatch(arguments, environment, version, false);
  }

  /**
   * Checks the arguments as {@link #runWithBundle} does, but only prints how long that command
   * takes and what can be cited of it.
   */
  public int plan(List<String> arguments, Map<String, String> environment, String version)
      throws IOException {
    return dispatch(arguments, environment, version, true);
  }

  /**
   * Runs the command and returns its exit code. If {@code version} is null, no bundle is written.
   */
  private int dispatch(
      List<String> arguments,
      Map<String, String> environment,
      @Nullable String version,
      boolean onlyPlans)
      throws IOException {
    if (arguments.contains("--help")) {
      out.print(USAGE + HELP + EXIT_CODES);
      return ExitCode.FINE;
    }
    if (arguments.stream().anyMatch(argument -> argument.startsWith("-P"))) {
      return fail(
          ExitCode.USAGE, "-P: JMH sets parameters with -p, as in -p backend=raft; -lp lists them");
    }
    List<String> forJmh = new ArrayList<>(arguments);
    Path typed = JmhOptions.removeFile(forJmh);
    Path file = typed == null ? null : UserPaths.expand(typed, UserPaths.home(environment));
    JmhOptions options;
    try {
      options = new JmhOptions(forJmh);
    } catch (CommandLineOptionException | IllegalArgumentException | IllegalStateException e) {
      String message =
          String.valueOf(e.getMessage())
              .replaceAll("\\s+", " ")
              .replaceFirst("No enum constant \\S*\\.", "unknown value ");
      return fail(ExitCode.USAGE, message + "; -h lists the options");
    }
    if (options.shouldHelp()) {
      options.showHelp();
      out.print(HELP);
      out.println("Unlike JMH itself, rvi runs only LatencyByReplicas if you name no benchmark.");
      return ExitCode.FINE;
    }
    return start(options, forJmh, new Request(arguments, file, environment, version, onlyPlans));
  }

  /** The command as the user typed it. {@code version} is null if the command writes no bundle. */
  private record Request(
      List<String> arguments,
      @Nullable Path file,
      Map<String, String> environment,
      @Nullable String version,
      boolean onlyPlans) {}

  private int start(JmhOptions options, List<String> forJmh, Request request) throws IOException {
    boolean lists =
        options.shouldList() || options.shouldListProfilers() || options.shouldListResultFormats();
    try {
      if (!lists && !options.shouldListWithParams()) {
        JmhPaths.checkTemporary();
      }
      Selection selection;
      try {
        selection = new Selection(options);
      } catch (ConfigException e) {
        return refuse(e);
      }
      if (lists) {
        Main.main(forJmh.toArray(String[]::new));
        return ExitCode.FINE;
      }
      List<String> warnings =
          options.configure(request.file, request.environment, request.version != null);
      try {
        return execute(options, selection, warnings, request);
      } catch (ConfigException e) {
        return refuse(e);
      }
    } catch (StartException e) {
      return fail(
          e.kind() == StartException.Kind.CONFIGURATION ? ExitCode.USAGE : ExitCode.MACHINE,
          String.valueOf(e.getMessage()));
    } catch (ProfilersFailedException e) {
      return fail(ExitCode.USAGE, "-prof: " + cause(e) + "; -lprof lists the profilers");
    } catch (RunnerException e) {
      // No benchmark ran: JMH could not take its lock or create its result file.
      return fail(ExitCode.MACHINE, cause(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return fail(ExitCode.INTERRUPTED, "interrupted");
    }
  }

  private int execute(
      JmhOptions options, Selection selection, List<String> ofConfiguration, Request request)
      throws RunnerException, IOException, StartException, InterruptedException {
    List<String> warnings = new ArrayList<>(ofConfiguration);
    warnings.addAll(Preflight.prepare(options, selection));
    warnings.forEach(warning -> err.println("warning: " + warning));
    if (options.shouldListWithParams()) {
      new Runner(options).listWithParams(options);
      return ExitCode.FINE;
    }
    if (request.onlyPlans) {
      Habits.warnings(options, selection).forEach(warning -> err.println("warning: " + warning));
      ParitySheet parity =
          new JmhSession(terminal, launcher, options, selection, warnings)
              .check(new JmhSettings(options, selection, null));
      new JmhPreview(options, selection, true)
          .lines(
              parity.differences().isEmpty(),
              program(request),
              request.arguments,
              request.environment)
          .forEach(out::println);
      return ExitCode.FINE;
    }
    JmhPaths.check(options, selection, request.version != null, Path.of(""));
    ForkJvm jvm = options.getJvm().hasValue() ? ForkJvm.of(options.getJvm().get()) : null;
    JmhPaths.checkLock();
    Preflight.install(options);
    JmhSession session = new JmhSession(terminal, launcher, options, selection, warnings);
    Habits.warnings(options, selection).forEach(session::warn);
    if (!options.isSilent()) {
      announce(options, selection, request);
    }
    return request.version == null
        ? session.run()
        : session.runWithBundle(
            request.file == null ? null : ConfigFile.read(request.file), jvm, request.version);
  }

  private void announce(JmhOptions options, Selection selection, Request request)
      throws IOException {
    String program = program(request);
    TimeRange expected = ExpectedTime.of(options, selection);
    if (options.runsDefaultBenchmark()) {
      err.println(
          "No benchmark is named, so LatencyByReplicas runs. To count the failures tolerated, use:");
      err.println(program + "FailuresTolerated -p replicas=1,2,3,5 -f 1");
    }
    err.println("Expected duration: " + expected.explained());
    List<String> shorter =
        new JmhPreview(options, selection, request.version != null)
            .shorterLoads(program, request.arguments, request.environment);
    if (!shorter.isEmpty()) {
      shorter.forEach(err::println);
      return;
    }
    Optional<QuickerCommand> quicker =
        QuickerCommand.than(request.arguments, expected, request.environment);
    if (quicker.isPresent()) {
      err.println("For a first look in " + quicker.get().expected().text() + ", use:");
      err.println(program + quoted(quicker.get().arguments()));
    }
  }

  private String program(Request request) {
    return "  " + launcher + (request.version == null ? " " : " jmh ");
  }

  private static String quoted(List<String> words) {
    return words.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
  }

  /**
   * Describes a failure in one line. JMH attaches a fork's failure as a suppressed exception, and
   * has already logged that exception's stack trace.
   */
  static String cause(Throwable e) {
    Throwable wrapped = Objects.requireNonNullElse(e.getCause(), e);
    Throwable first = wrapped.getSuppressed().length > 0 ? wrapped.getSuppressed()[0] : wrapped;
    return first.toString().lines().findFirst().orElse("");
  }

  /**
   * Prints the problems with the command-line arguments, and returns the {@code USAGE} exit code.
   * An invalid configuration file or environment variable is not handled here.
   */
  private int refuse(ConfigException e) {
    e.problems().forEach(problem -> err.println("error: " + problem));
    return ExitCode.USAGE;
  }

  private int fail(int exitCode, String message) {
    err.println("error: " + Problems.oneLine(message));
    return exitCode;
  }
}
