package io.rvi.bench.cli;

import io.rvi.bench.attach.AttachConfig;
import io.rvi.bench.attach.AttachSession;
import io.rvi.bench.attach.TargetsFile;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.Problems;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.RunProgress;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.trial.ProcessEnd;
import io.rvi.spi.SettingType;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.Attachable;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures existing clusters. */
@Command(
    description = {
      "Measure clusters that you already run, through Kafka's protocol.",
      "It shows what it would write, and asks first."
    })
final class AttachCommand implements Callable<Integer> {
  private static final Duration WATCH_MIN = Duration.ofSeconds(5);

  /**
   * How long the process waits after Ctrl-C for the run to clean up. The cleanup runs the command
   * that heals the injected fault, and deletes the run's topics.
   */
  private static final long CLEAN_UP_MINUTES_MAX = 8;

  @Parameters(paramLabel = "FILE", description = "YAML file of the target clusters and of keys.")
  private Path file = Path.of("");

  @Option(names = "--preset", paramLabel = "smoke", description = "Run a short, light check.")
  private @Nullable String preset;

  @Option(
      names = "-P",
      paramLabel = "KEY=VALUE",
      description = "Set a key, overriding the file and environment. Repeatable.")
  private List<String> properties = new ArrayList<>();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "DIR",
      description = "Directory for result bundles (default: results).")
  private @Nullable String output;

  @Option(
      names = "--watch",
      paramLabel = "TIME",
      description = "Inject nothing, and report the stalls of your own maintenance, as in 10m.")
  private @Nullable String watch;

  @Option(names = "--yes", description = "Do not ask before writing and running the faults.")
  private boolean yes;

  private final Context context;
  private final Terminal terminal;

  AttachCommand(Context context) {
    this.context = context;
    this.terminal = context.terminal();
  }

  @Override
  public Integer call() throws BundleException, StartException {
    Duration watched = watched();
    String home = UserPaths.home(context.environment());
    TargetsFile targets = new TargetsFile(UserPaths.expand(file, home), home, this::note);
    AttachConfig config = new AttachConfig(targets, sources(), context.backends(), watched);
    Deviation.notes(config.deviations()).forEach(this::note);
    KafkaOptions.apply(context.environment(), this::note);
    BundleWriter.checkPlace(config.output());
    try (AttachSession session = new AttachSession(config, journals(home), terminal::say)) {
      session.propose(backend(), targets.targets()).forEach(terminal::say);
      askForConsent();
      return run(session);
    } catch (InterruptedException e) {
      terminal.complain("interrupted; any partial bundle is marked incomplete");
      return ExitCode.INTERRUPTED;
    } catch (BundleException e) {
      throw e;
    } catch (IOException e) {
      throw new CliException(ExitCode.MACHINE, "cannot read or write a file: " + e);
    }
  }

  private void note(String text) {
    terminal.say("note: " + Problems.oneLine(text));
  }

  private @Nullable Duration watched() {
    if (watch == null) {
      return null;
    }
    try {
      Duration time = SettingType.DURATION.parse(watch.replaceFirst("(?<=\\d)m$", "min"));
      if (time.compareTo(WATCH_MIN) >= 0) {
        return time;
      }
    } catch (IllegalArgumentException e) {
      // An invalid duration gets the same error message as a duration that is too short.
    }
    throw new CliException(ExitCode.USAGE, "--watch needs a time of 5s or more, such as 10m");
  }

  private ConfigSources sources() {
    List<String> all = new ArrayList<>(properties);
    ConfigOptions.addOption("preset", preset, all);
    ConfigOptions.addOption("output", output, all);
    return new ConfigSources(null, context.environment(), all);
  }

  private Path journals(String home) {
    String state = context.environment().getOrDefault("XDG_STATE_HOME", "");
    if (!Path.of(state).isAbsolute() && !Path.of(home).isAbsolute()) {
      throw new CliException(
          ExitCode.MACHINE,
          "attach records its topics on disk, so that it can delete them after a crash; set HOME or"
              + " XDG_STATE_HOME to a writable directory");
    }
    return (Path.of(state).isAbsolute() ? Path.of(state) : Path.of(home, ".local/state"))
        .resolve("rvi/attach");
  }

  private Attachable backend() {
    return context.backends().stream()
        .filter(Attachable.class::isInstance)
        .map(Attachable.class::cast)
        .findFirst()
        .orElseThrow(() -> new CliException(ExitCode.MACHINE, "this build lacks Kafka's clients"));
  }

  private void askForConsent() {
    if (yes) {
      return;
    }
    Console console = terminal.isInteractive() ? System.console() : null;
    if (console == null) {
      throw new CliException(
          ExitCode.USAGE, "nothing was written; without a terminal, confirm this plan with --yes");
    }
    String answer = Objects.requireNonNullElse(console.readLine("Type yes to go ahead: "), "");
    if (!answer.strip().equalsIgnoreCase("yes")) {
      throw new CliException(ExitCode.INTERRUPTED, "declined; nothing was written");
    }
  }

  /**
   * Runs the measurement and returns the exit code. A signal such as Ctrl-C interrupts the run, and
   * the process waits for the cleanup before it exits.
   */
  private int run(AttachSession session) throws StartException, IOException, InterruptedException {
    Thread runner = Thread.currentThread();
    CompletableFuture<Boolean> cleanedUp = new CompletableFuture<>();
    RunProgress progress = new RunProgress(terminal);
    Thread hook =
        new Thread(
            () -> {
              progress.say("interrupted; please wait until rvi has cleaned up");
              progress.silence();
              runner.interrupt();
              var unused =
                  cleanedUp.completeOnTimeout(false, CLEAN_UP_MINUTES_MAX, TimeUnit.MINUTES).join();
            },
            "attach-clean-up");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      AttachSession.Outcome outcome =
          session.run(
              VersionProvider.version(),
              step -> {
                progress.say(step);
                progress.doing(step);
              },
              progress::say);
      progress.close();
      return report(outcome);
    } finally {
      progress.close();
      cleanedUp.complete(true);
      if (!ProcessEnd.hasBegun()) {
        var unused = Runtime.getRuntime().removeShutdownHook(hook);
      }
    }
  }

  private int report(AttachSession.Outcome outcome) {
    int width = RunProgress.width(terminal);
    terminal.say("");
    outcome.report().summary(width).forEach(terminal::print);
    TextRenderer.wrap(outcome.verdict().sentence(), width).forEach(terminal::say);
    terminal.say("Report: " + outcome.bundle().resolve(Rederivation.HTML_PATH));
    terminal.say(
        "To quote this table: " + ShellCommand.of(List.of("cite", outcome.bundle().toString())));
    int exitCode = ExitCode.of(outcome.verdict());
    String failure = outcome.failure();
    if (failure != null) {
      terminal.complain(Problems.oneLine(failure));
    }
    if (outcome.isUnhealed()) {
      terminal.complain("a cluster has not recovered; check it now");
      return exitCode == ExitCode.SAFETY ? exitCode : ExitCode.MACHINE;
    }
    return exitCode;
  }
}
