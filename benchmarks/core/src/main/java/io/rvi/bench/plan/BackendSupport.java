package io.rvi.bench.plan;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell.Trait;
import io.rvi.spi.Capability;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Feature;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Settings;
import io.rvi.spi.server.ServerBackend;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what a backend cannot do, and why. Plans and JMH commands skip unsupported work. */
public record BackendSupport(LogBackend backend) {
  /** Looks up a backend on the class path by name, and describes what it supports. */
  public static BackendSupport of(String backend) {
    return new BackendSupport(Lab.backend(backend));
  }

  /**
   * Returns the backend's traits. A plan stores them, so that a bundle opens without the backend.
   */
  public static List<Trait> traits(LogBackend backend) {
    return Stream.of(Trait.values()).filter(new BackendSupport(backend)::has).toList();
  }

  private boolean has(Trait trait) {
    return switch (trait) {
      case EXTERNAL -> backend instanceof ServerBackend;
      case NATIVE -> backend instanceof ServerBackend servers && !servers.runsOnJvm();
      case KEY_VALUE_STORE -> backend instanceof ServerBackend servers && servers.isKeyValueStore();
      case CONTROLLERS -> backend instanceof ServerBackend servers && servers.hasCoordinators();
      case NOTICES_KILLS -> backend instanceof ServerBackend servers && servers.noticesKills();
      case ELECTS_LAST_LEADER ->
          backend instanceof ServerBackend servers && servers.electsLastLeader();
      case NO_LINK_FAULTS -> lacks(Feature.LINK_FAULTS).isPresent();
      case NO_PLACEMENT -> lacks(Feature.PLACEMENT).isPresent();
      case FIXED_DETECTION ->
          backend instanceof ServerBackend servers && servers.fixedFailureDetection().isPresent();
      case NO_FIXED_MEMBERSHIP -> lacks(Feature.FIXED_MEMBERSHIP).isPresent();
      case NEEDS_OWN_JVM -> !has(Trait.EXTERNAL) && lacks(Feature.EMBEDDED).isPresent();
      case NO_OFFLINE_READING -> lacksOfflineReading().isPresent();
      case NO_GROUP_COMMIT ->
          lacks(Feature.FLUSH_GROUP).isPresent() && lacks(Feature.FLUSH_EACH).isEmpty();
    };
  }

  /** Returns why the backend lacks a feature, or empty if it has the feature. */
  public Optional<String> lacks(Feature feature) {
    return Optional.ofNullable(backend.missingFeatures().get(feature));
  }

  /** Returns the backend's settings for a run in a flush class. */
  public Settings withFlush(Settings settings, Flush flush) {
    return settings.with(CommonSettings.FLUSH, inEffect(flush));
  }

  /** The class {@code group} asks for fsync, in the cheapest way that the backend has. */
  private Flush inEffect(Flush flush) {
    return flush == Flush.GROUP && has(Trait.NO_GROUP_COMMIT) ? Flush.EACH : flush;
  }

  /**
   * Returns empty if the backend can use a flush class. Otherwise returns the reason and the
   * classes that it supports.
   */
  public Optional<String> lacks(Flush flush) {
    String others =
        Stream.of(Flush.values())
            .filter(one -> lacks(Feature.of(inEffect(one))).isEmpty())
            .map(CommonSettings.FLUSH.type().writer())
            .collect(Collectors.joining(" or "));
    return lacks(Feature.of(inEffect(flush)))
        .map(why -> why.contains("; use ") ? why : why + "; use flush " + others);
  }

  /**
   * Returns empty if the backend can run in a topology. Otherwise returns the reason and the
   * topology to use instead.
   */
  public Optional<String> lacks(Topology topology) {
    if (topology != Topology.EMBEDDED && lacks(Feature.PROCESSES).isPresent()) {
      return lacks(Feature.PROCESSES).map(why -> why + "; use topology=embedded");
    }
    if (topology.isRemote()) {
      return lacks(Feature.REMOTE_HOSTS).map(why -> why + "; use topology=processes");
    }
    return lacks(Feature.EMBEDDED)
        .or(
            () ->
                Optional.of("its servers are separate programs").filter(why -> has(Trait.EXTERNAL)))
        .filter(why -> topology == Topology.EMBEDDED)
        .map(why -> why + "; use topology=processes");
  }

  /**
   * Like {@link #lacks(Topology)}, for a run. One that keeps its local nodes in the client's JVM
   * asks no backend for processes, although its topology names them.
   */
  public Optional<String> lacks(Topology topology, boolean isInOneJvm) {
    return isInOneJvm && topology.hasLocalProcesses() ? Optional.empty() : lacks(topology);
  }

  /**
   * Returns why these backends must run embedded instead of as local processes, or empty if they
   * need not or cannot. All of them move, because times from different topologies cannot be
   * compared.
   *
   * @param wantsProcesses whether the user asked for processes. That wish is kept if any of the
   *     backends can follow it.
   */
  public static Optional<String> whyEmbedded(
      Collection<LogBackend> backends, boolean wantsProcesses) {
    List<BackendSupport> all = backends.stream().map(BackendSupport::new).toList();
    List<BackendSupport> bound =
        all.stream().filter(one -> one.lacks(Feature.PROCESSES).isPresent()).toList();
    if (bound.isEmpty()
        || (wantsProcesses && bound.size() < all.size())
        || all.stream().anyMatch(one -> one.lacks(Topology.EMBEDDED).isPresent())) {
      return Optional.empty();
    }
    BackendSupport first = bound.get(0);
    return Optional.of(
        "every node runs embedded, and no time can be cited, because "
            + first.backend.name()
            + " cannot run as processes: "
            + first.lacks(Feature.PROCESSES).orElseThrow());
  }

  /** Whether several of the backend's nodes can run in one server JVM. */
  boolean canShareJvm() {
    return backend instanceof ServerBackend servers
        ? servers.canShareJvm()
        : !has(Trait.NEEDS_OWN_JVM);
  }

  /** Returns why the backend cannot run an experiment, or empty if it can. */
  public Optional<String> lacksExperiment(String name) {
    return Optional.ofNullable(backend.unsupportedExperiments().get(name));
  }

  /** Returns why the harness cannot read the log of a stopped node, or empty if it can. */
  public Optional<String> lacksOfflineReading() {
    return backend.capabilities().contains(Capability.OFFLINE_READING)
        ? Optional.empty()
        : Optional.of("rvi cannot read the log of a stopped node");
  }

  /** Filters the given flush classes down to those that the backend supports. */
  public List<Flush> among(Collection<Flush> flushes) {
    return flushes.stream().filter(flush -> lacks(flush).isEmpty()).toList();
  }

  /**
   * Returns empty if the backend's fsyncs can be delayed in a topology. Otherwise returns the
   * reason and a remedy.
   */
  public Optional<String> lacksFsyncDelay(Topology topology) {
    if (!topology.hasLocalProcesses()) {
      return Optional.of("needs local server JVMs; set topology=shared or remove the key");
    }
    // The agent that delays fsyncs must intercept them, and a third-party backend may sync in a way
    // that the agent does not intercept.
    boolean isBuiltIn =
        Objects.equals(backend.getClass().getClassLoader(), LogBackend.class.getClassLoader());
    return isBuiltIn && !has(Trait.NATIVE)
        ? Optional.empty()
        : Optional.of(
            "works only for built-in backends on the JVM; remove the key or backend "
                + backend.name());
  }
}
