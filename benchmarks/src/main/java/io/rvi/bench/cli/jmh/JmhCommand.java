package io.rvi.bench.cli.jmh;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.Problems;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.trial.OverloadException;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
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

        BENCHMARK                   Part of a name, or a regular expression. Without
                                    one, the failures tolerated and the latency are
                                    measured at 1, 2, 3 and 5 replicas.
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

        -p roundTrip=<time>         Simulate a network between the nodes. The keys
                                    fsyncDelay and p99 work in the same way.
        -p workload=<file>          Set the parameters from an OpenMessaging Benchmark
                                    workload file.
        -p hosts=<a,b,c>            With -p topology=hosts, run the nodes on these SSH
                                    hosts. The other keys of that topology work too,
                                    and so do those of topology kubernetes.
        -p output=<dir>             Where "rvi jmh" writes its result bundle (default:
                                    results).
      """;

  /** What becomes of the arguments. */
  public enum Purpose {
    /** The benchmarks run, and print their results. */
    PLAIN,
    /** They also write a bundle, for which the backends' settings are compared. */
    BUNDLE,
    /** The arguments are checked as for {@link #BUNDLE}, but the command is only described. */
    PLAN
  }

  private final Purpose purpose;
  private final Terminal terminal;
  private final Map<String, String> environment;
  private final String launcher;
  private final String version;

  /**
   * Creates a command. On a terminal, JMH's log is by default written to the bundle, if there is
   * one, instead of the screen.
   *
   * @param launcher how the user started rvi or the jar, for suggested commands
   * @param version the version of rvi, which a bundle records
   */
  public JmhCommand(
      Purpose purpose,
      Terminal terminal,
      Map<String, String> environment,
      String launcher,
      String version) {
    this.purpose = purpose;
    this.terminal = terminal;
    this.environment = environment;
    this.launcher = launcher;
    this.version = version;
  }

  /**
   * Runs the command and returns its exit code.
   *
   * @throws ConfigException if the configuration file or an environment variable is invalid
   */
  public int run(List<String> arguments) throws IOException {
    if (arguments.contains("--help")) {
      terminal.out().print(USAGE + HELP + EXIT_CODES);
      return ExitCode.FINE;
    }
    if (arguments.stream().anyMatch(argument -> argument.startsWith("-P"))) {
      return fail(
          ExitCode.USAGE, "-P: JMH sets parameters with -p, as in -p backend=raft; -lp lists them");
    }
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
      return fail(ExitCode.USAGE, message + "; -h lists the options");
    }
    if (options.shouldHelp()) {
      options.showHelp();
      terminal.out().print(HELP);
      terminal.print(
          "If you name no benchmark, rvi runs only FailuresTolerated and LatencyByReplicas.");
      return ExitCode.FINE;
    }
    TypedCommand typed =
        new TypedCommand(
            launcher + (writesBundle() ? " jmh" : ""), arguments, environment, writesBundle());
    return start(options, forJmh, file, typed);
  }

  private boolean writesBundle() {
    return purpose != Purpose.PLAIN;
  }

  private int start(
      JmhOptions options, List<String> forJmh, @Nullable Path file, TypedCommand typed)
      throws IOException {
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
      List<String> warnings = new ArrayList<>(options.configure(file, environment, writesBundle()));
      try {
        return execute(Preflight.plan(options, selection, warnings::add), warnings, typed);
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

  private int execute(PlannedCommand planned, List<String> warnings, TypedCommand typed)
      throws RunnerException, IOException, StartException, InterruptedException {
    JmhOptions options = planned.options();
    warnings.forEach(this::warn);
    if (options.shouldListWithParams()) {
      new Runner(options).listWithParams(options);
      return ExitCode.FINE;
    }
    JmhPreview preview = new JmhPreview(planned, typed);
    if (purpose == Purpose.PLAN) {
      OptionAdvice.warnings(planned).forEach(this::warn);
      JmhSettings settings = new JmhSettings(planned, null);
      settings.warnings().forEach(this::warn);
      preview.lines(settings.parity().differences().isEmpty()).forEach(terminal::print);
      return ExitCode.FINE;
    }
    JmhPaths.check(options, planned.selection(), writesBundle(), Path.of(""));
    ForkJvm jvm = options.getJvm().hasValue() ? ForkJvm.of(options.getJvm().get()) : null;
    JmhPaths.checkLock();
    Preflight.install(options);
    try {
      return measure(planned, warnings, preview.announcement(), jvm);
    } catch (OverloadException overload) {
      PlannedCommand lower = Preflight.lower(planned, overload);
      List<String> all =
          Stream.concat(warnings.stream(), lower.tableWarnings().stream()).distinct().toList();
      warn(overload.getMessage() + "; starting again at that rate");
      return measure(lower, all, List.of(JmhPreview.duration(lower)), jvm);
    }
  }

  private int measure(
      PlannedCommand planned,
      List<String> warnings,
      List<String> announcement,
      @Nullable ForkJvm jvm)
      throws RunnerException, IOException, StartException, InterruptedException {
    JmhSession session = new JmhSession(terminal, launcher, planned, warnings);
    OptionAdvice.warnings(planned).forEach(session::warn);
    if (!planned.options().isSilent()) {
      announcement.forEach(terminal::say);
    }
    return writesBundle() ? session.runWithBundle(jvm, version) : session.run();
  }

  private void warn(String warning) {
    terminal.say("warning: " + warning);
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
    e.problems().forEach(terminal::complain);
    return ExitCode.USAGE;
  }

  private int fail(int exitCode, String message) {
    terminal.complain(Problems.oneLine(message));
    return exitCode;
  }
}
