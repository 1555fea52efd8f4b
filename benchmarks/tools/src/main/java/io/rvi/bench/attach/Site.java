package io.rvi.bench.attach;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.report.ConditionsText;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.Attachable;
import io.rvi.spi.attach.ExistingCluster;
import io.rvi.spi.attach.ExistingCluster.Health;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One connected target cluster, and what the run has found on it so far. */
final class Site implements AutoCloseable {
  final Target target;
  final ExistingCluster cluster;
  final AttachConfig config;

  final List<LoadFinding> loads = new ArrayList<>();
  final List<TargetFindings.OfferedRate> sweep = new ArrayList<>();
  final List<Disturbance> disturbances = new ArrayList<>();
  final List<LoadFinding.Records> records = new ArrayList<>();
  boolean isThrottled;

  /** The brokers that led no partition in at least one of the undisturbed loads. */
  final Set<Integer> idle = new TreeSet<>();

  /**
   * The cluster's health before the run. It is requested only if the cluster gets faults or the run
   * is a watch, which observes the user's own maintenance. Faults need a fully healthy cluster, but
   * a watch does not.
   */
  Health earlier = Health.WHOLE;

  private final String run;
  private int topics;
  private @Nullable String failure;

  /** A request to a cluster. */
  interface Request<T> {
    T run() throws StartException, InterruptedException;
  }

  private Site(Target target, ExistingCluster cluster, AttachConfig config, String run) {
    this.target = target;
    this.cluster = cluster;
    this.config = config;
    this.run = run;
  }

  /** Connects to a target without writing anything to it. */
  static Site connect(Attachable backend, Target target, AttachConfig config, String run)
      throws StartException, InterruptedException {
    try {
      return new Site(target, backend.attach(target.client()), config, run);
    } catch (StartException e) {
      throw named(target, e);
    }
  }

  /**
   * Checks that the run's clients can be built, and that its topics can be created and deleted.
   * Nothing is written to the cluster.
   */
  void check() throws StartException, InterruptedException {
    Workload.Layout layout = Layouts.of(config.loadSpec());
    try {
      cluster.prepare(layout.partitions(), layout.producers(), config.recordBytes());
      cluster.checkCreation(topic(0));
      // This topic never exists, but the request still fails if the cluster does not permit
      // deletion.
      cluster.delete(topic(0).name());
    } catch (StartException e) {
      throw named(target, e);
    }
  }

  /** Whether the cluster is at least as healthy as it was before the run. */
  boolean isNoWorse(Health now) {
    return earlier.down().containsAll(now.down())
        && now.underReplicated() <= earlier.underReplicated();
  }

  /**
   * Describes the brokers that are down and the under-replicated partitions. Returns an empty
   * string if there are none.
   */
  static String words(Health health) {
    return ConditionsText.join(
        TimelineEntry.brokers(health.down(), health.down().size() == 1 ? " is down" : " are down"),
        health.underReplicated() == 0
            ? ""
            : Figures.count(health.underReplicated(), "partition is", "partitions are")
                + " under-replicated");
  }

  private static StartException named(Target target, StartException e) {
    return new StartException(
        e.kind(), "target " + target.name() + " (" + target.file() + "): " + e.getMessage(), null);
  }

  /**
   * Makes a request. A failure is recorded for the bundle, and rethrown with the names of the
   * target and its file.
   */
  <T> T ask(Request<T> request) throws StartException, InterruptedException {
    try {
      return request.run();
    } catch (StartException e) {
      throw failed(e);
    }
  }

  /**
   * Records a failure for the bundle, and returns an exception that names the target and its file.
   */
  StartException failed(StartException e) {
    failure = Objects.requireNonNullElse(failure, Fleet.redact(String.valueOf(e.getMessage())));
    return named(target, e);
  }

  String name() {
    return target.name();
  }

  String clusterId() {
    return cluster.description().id();
  }

  /** Returns the prefix of the names of all topics that this run creates on the site. */
  String topicStem() {
    return target.prefix() + run + "-" + name() + "-";
  }

  /** Returns the definition of a new topic, whose name has not been used before. */
  ExistingCluster.Topic nextTopic() {
    return topic(++topics);
  }

  private ExistingCluster.Topic topic(int number) {
    // Retention must not remove a watch's records before they are read back.
    Duration retention =
        Duration.ofHours(1)
            .plus(
                Objects.requireNonNullElse(config.watch(), config.loadSpec().measured())
                    .multipliedBy(2));
    Map<String, String> settings = new TreeMap<>(target.topicSettings());
    settings.putIfAbsent("retention.ms", Long.toString(retention.toMillis()));
    settings.putIfAbsent("cleanup.policy", "delete");
    return new ExistingCluster.Topic(
        topicStem() + number,
        Layouts.of(config.loadSpec()).partitions(),
        config.replicas(target),
        settings);
  }

  /** Returns the {@code retention.ms} setting of the site's topics. */
  String retentionMs() {
    return topic(0).settings().getOrDefault("retention.ms", "");
  }

  TargetFindings findings() {
    return new TargetFindings(
        loads, isThrottled, sweep, disturbances, records, failure, List.copyOf(idle));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
