package io.rvi.bench.doctor;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Places;
import io.rvi.bench.config.Misfit;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.host.LocalHost;
import io.rvi.bench.lab.BackendPath;
import io.rvi.bench.lab.ExternalZooKeeper;
import io.rvi.bench.lab.LoopVolume;
import io.rvi.bench.os.ChildJvm;
import io.rvi.bench.os.CpuQuota;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Service;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks that the machine meets the needs of a run, without starting a server. */
public final class PreflightChecks {
  /** The outcome of a check. */
  public enum Grade {
    /** No problem was found. */
    FINE,
    /** A run would work, but its figures would suffer. */
    POOR,
    /** A run would fail. */
    UNFIT
  }

  /** The result of one check. */
  public record Result(String check, Grade grade, String text) {}

  /**
   * The lowest open-file limit that is enough for one node's sockets, segments and libraries. A
   * lower limit causes obscure failures.
   */
  private static final long OPEN_FILES_MIN = 1_024;

  private final PlannedRun run;
  private final RunConfig config;
  private final Context context;
  private final Fleet fleet;

  /**
   * Creates the checks. {@code fleet} contains the hosts to check, and is empty unless the topology
   * is remote.
   */
  public PreflightChecks(PlannedRun run, Context context, Fleet fleet) {
    this.fleet = fleet;
    this.run = run;
    this.config = run.config();
    this.context = context;
  }

  /** Runs the checks that apply to the configured topology. */
  public List<Result> results() {
    try {
      // Check the location of the work directory first, because several checks write probe files to
      // it.
      Places.requireOutsideClosedBundles(config.work());
    } catch (BundleException e) {
      return List.of(new Result("work", Grade.UNFIT, String.valueOf(e.getMessage())));
    }
    List<Result> results = new ArrayList<>();
    boolean isOnHosts = config.topology().isRemote();
    MemoryCheck memory = new MemoryCheck(run);
    int cpus = Runtime.getRuntime().availableProcessors();
    if (isOnHosts) {
      results.addAll(new HostChecks(config, fleet, memory).results());
      results.add(processors(cpus, quota(), "the client"));
    } else {
      results.add(processors(cpus, quota(), servers() + " server processes and the client"));
      results.add(memory.local(new LocalHost().kernel().memoryBytes()));
    }
    if (fleet.problems().isEmpty()) {
      memory.pairing(MemoryBudget.of(fleet)).ifPresent(results::add);
    }
    if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
      results.add(QuietCheck.result(system));
      if (system instanceof UnixOperatingSystemMXBean unix) {
        results.add(openFiles(unix));
      }
    }
    results.add(output());
    results.add(new DiskCheck(run).result());
    results.addAll(LogGrowthCheck.of(run).results());
    results.add(volumes());
    results.add(StartChecks.loopback());
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    results.add(StartChecks.temporary(temporary));
    results.add(
        StartChecks.nativeLibraries(
            isOnHosts ? temporary : BundleWriter.nearestExisting(config.work())));
    results.add(zooKeeper());
    results.add(jvmOptions());
    ProgramCheck.result(run).ifPresent(results::add);
    return results;
  }

  /**
   * Runs the checks before a run, and prints a note for each poor result.
   *
   * @throws CliException if a run would fail
   */
  public void requireFit(Terminal terminal) {
    List<Result> results = results();
    for (Result result : results) {
      if (result.grade() == Grade.UNFIT) {
        throw new CliException(ExitCode.MACHINE, result.check() + ": " + result.text());
      }
    }
    for (Result result : results) {
      if (result.grade() == Grade.POOR) {
        terminal.say("note: " + result.check() + ": " + result.text());
      }
    }
  }

  private int servers() {
    int nodes = config.grid().replicas().stream().mapToInt(Integer::intValue).max().orElse(1);
    return nodes + 1; // plus one ZooKeeper server
  }

  private static @Nullable Double quota() {
    try {
      return CpuQuota.now().cores();
    } catch (IOException e) {
      throw new CliException(ExitCode.MACHINE, "cannot read this cgroup's CPU quota: " + e);
    }
  }

  static Result processors(int count, @Nullable Double quota, String users) {
    String text = count + " for " + users;
    return quota == null
        ? new Result("processors", count < 2 ? Grade.POOR : Grade.FINE, text)
        : new Result("processors", Grade.POOR, text + "; " + throttled(quota));
  }

  static String throttled(double quota) {
    return String.format(
        Locale.ROOT,
        "a cgroup's quota of %.2f CPUs stalls processes that exceed it, so remove the CPU limit, or use a cpuset instead",
        quota);
  }

  private static Result openFiles(UnixOperatingSystemMXBean unix) {
    long limit = unix.getMaxFileDescriptorCount();
    boolean isLow = limit < OPEN_FILES_MIN;
    return new Result(
        "open files",
        isLow ? Grade.POOR : Grade.FINE,
        limit + " allowed" + (isLow ? "; raise it with ulimit -n" : ""));
  }

  private Result output() {
    try {
      BundleWriter.checkPlace(config.output());
      return new Result("output", Grade.FINE, config.output() + " is writable");
    } catch (BundleException e) {
      String text = String.valueOf(e.getMessage()).replaceFirst("^output directory ", "");
      return new Result("output", Grade.UNFIT, text);
    }
  }

  private Result jvmOptions() {
    List<String> set =
        ChildJvm.OPTION_VARIABLES.stream()
            .filter(name -> !context.environment().getOrDefault(name, "").isBlank())
            .toList();
    return set.isEmpty()
        ? new Result("jvm options", Grade.FINE, "none in the environment")
        : new Result(
            "jvm options",
            Grade.POOR,
            "those in "
                + String.join(" and ", set)
                + " reach only the client and embedded nodes, and are not recorded");
  }

  private Result volumes() {
    String users = String.join(" and ", run.needVolumes());
    if (users.isEmpty()) {
      return new Result("volumes", Grade.FINE, "this run needs no loop devices");
    }
    Path place = BundleWriter.nearestExisting(config.work());
    return LoopVolume.unavailable(place)
        .map(
            why ->
                new Result(
                    "volumes",
                    Grade.UNFIT,
                    "disk faults need loop devices: " + why + "; run without " + users))
        .orElseGet(() -> new Result("volumes", Grade.FINE, "loop devices are available"));
  }

  private Result zooKeeper() {
    List<LogBackend> users =
        BackendPath.addTo(context.backends()).stream()
            .filter(backend -> config.grid().backends().contains(backend.name()))
            .filter(backend -> backend.services().contains(Service.ZOOKEEPER))
            .toList();
    if (users.isEmpty()) {
      return new Result("zookeeper", Grade.FINE, "no backend of this run needs it");
    }
    if (config.ownsZooKeeper()) {
      return new Result("zookeeper", Grade.FINE, "the run starts its own");
    }
    try {
      for (LogBackend backend : users) {
        new ExternalZooKeeper(config.zookeeper()).check(sessionTimeout(backend));
      }
      return new Result(
          "zookeeper", Grade.FINE, config.zookeeper() + " grants a session and is writable");
    } catch (StartException e) {
      return new Result(
          "zookeeper",
          Grade.UNFIT,
          e.getMessage() + "; or unset zookeeper so that the run starts its own");
    }
  }

  private Optional<Duration> sessionTimeout(LogBackend backend) {
    Settings settings = config.settingsOf(backend.name());
    int nodes = Math.max(servers() - 1, Misfit.minInSync(backend, settings));
    Map<String, String> derived = backend.derivedSettings(settings, nodes);
    return Optional.ofNullable(derived.get("zookeeper.session.timeout"))
        .map(SettingType.DURATION::parse);
  }
}
