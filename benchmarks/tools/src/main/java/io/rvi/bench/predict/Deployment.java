package io.rvi.bench.predict;

import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.HostKeys;
import io.rvi.bench.config.Input;
import io.rvi.bench.config.KeyReader;
import io.rvi.bench.config.MinInSyncSweep;
import io.rvi.bench.config.Problems;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.link.Delay;
import io.rvi.bench.model.DelayDistribution;
import io.rvi.bench.model.Protocol;
import io.rvi.bench.model.RoundTrip;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** What the file of a run says about a deployment, for the commands that measure nothing. */
public final class Deployment {
  /** The deployment of a user who gave no file. */
  public static final Deployment UNKNOWN = new Deployment(List.of());

  /** The backends that theory covers. */
  private static final Map<String, Protocol> PROTOCOLS =
      Map.of("raft", Protocol.MAJORITY, "isr", Protocol.IN_SYNC_SET, "kafka", Protocol.IN_SYNC_SET);

  private static final List<Setting<?>> APPLIED =
      List.of(
          RunKeys.BACKEND,
          RunKeys.REPLICAS,
          RunKeys.FLUSH,
          RunKeys.RATE_PER_SECOND,
          RunKeys.RECORD_BYTES,
          RunKeys.P99_LIMIT,
          RunKeys.OUTPUT,
          CellKeys.ROUND_TRIP,
          FsyncDelay.KEY);

  /** The keys that say how a run measures the deployment, and so cannot change an answer. */
  private static final List<Setting<?>> OF_MEASURING =
      Stream.<Setting<?>>concat(
              Stream.of(
                  RunKeys.WARMUP,
                  RunKeys.WARMUP_MAX,
                  RunKeys.DURATION,
                  RunKeys.RESUME_MAX,
                  RunKeys.REPETITIONS,
                  RunKeys.SEED,
                  RunKeys.WORK,
                  RunKeys.TOPOLOGY,
                  CellKeys.LATENCY_REPETITIONS,
                  CellKeys.LOSS_RECORDS,
                  CellKeys.SATURATION),
              HostKeys.ALL.stream())
          .toList();

  /** The key that selects what a run measures. */
  private static final String EXPERIMENT = "experiment";

  /** Enough for the rarest stalls that {@code fsyncDelay} accepts. */
  private static final int DRAWS = 100_000;

  private final List<Assignment> given;

  private Deployment(List<Assignment> given) {
    this.given = given;
  }

  /**
   * Reads the keys as a run does.
   *
   * @param inputs keys from a file that the caller has read itself
   * @throws ConfigException if a key is invalid, or would change the answer but cannot be applied
   */
  public static Deployment read(
      KeyReader reader, ConfigSources sources, List<Input> inputs, Consumer<String> notes) {
    List<Deviation> deviations = new ArrayList<>();
    Deployment read = new Deployment(reader.readGiven(sources, inputs, deviations::add));
    Problems problems = new Problems();
    for (Assignment one : read.given) {
      if (isAmong(OF_MEASURING, one) || one.key().equals(EXPERIMENT)) {
        deviations.add(Deviation.unused(one.key(), one.origin(), "this command measures nothing"));
      } else if (!isAmong(APPLIED, one) && !one.key().endsWith("." + Cell.MIN_IN_SYNC)) {
        problems.add(
            one.key(),
            one.origin(),
            "only a measurement can take this key into account; remove it, or measure the file"
                + " with rvi jmh -c FILE");
      }
    }
    problems.throwIfAny();
    for (String backend : read.backends()) {
      if (!PROTOCOLS.containsKey(backend)) {
        throw read.refusal(
            RunKeys.BACKEND, "this command knows only raft, isr and kafka; remove " + backend);
      }
    }
    read.requireOneMinInSync();
    Deviation.notes(deviations).forEach(notes);
    return read;
  }

  /** Theory has one design for isr and kafka, so it cannot give each its own min ISR. */
  private void requireOneMinInSync() {
    List<Assignment> set = minInSyncKeys();
    boolean differs =
        set.stream().map(one -> MinInSyncSweep.values(one.text())).distinct().count() > 1;
    if (differs || (set.size() == 1 && listsIsrAndKafka())) {
      throw minInSyncRefusal(
          "differs between isr and kafka, which this command treats as one design; set"
              + " min.insync.replicas for both, or remove one from backend");
    }
  }

  /** Whether the file names both backends of the ISR protocol. */
  public boolean listsIsrAndKafka() {
    return backends().containsAll(List.of("isr", "kafka"));
  }

  private List<Assignment> minInSyncKeys() {
    return PROTOCOLS.keySet().stream()
        .sorted()
        .filter(this::includes)
        .flatMap(backend -> assignment(backend + "." + Cell.MIN_IN_SYNC).stream())
        .toList();
  }

  /** An error about the min ISR that the user set. */
  ConfigException minInSyncRefusal(String complaint) {
    Assignment first = minInSyncKeys().get(0);
    return new ConfigException(Problems.at(first.key(), first.origin()) + complaint);
  }

  private static boolean isAmong(List<Setting<?>> keys, Assignment one) {
    return keys.stream().anyMatch(key -> key.key().equals(one.key()));
  }

  private Optional<Assignment> assignment(String key) {
    return given.stream().filter(one -> one.key().equals(key)).findFirst();
  }

  /** The value of a key, if the user set it. */
  public <T> Optional<T> value(Setting<T> key) {
    return assignment(key.key()).map(one -> key.parse(one.text()));
  }

  /** An error that names a key that the user set, and its line. */
  public ConfigException refusal(Setting<?> key, String complaint) {
    return new ConfigException(
        Problems.at(key.key(), assignment(key.key()).orElseThrow().origin()) + complaint);
  }

  private List<String> backends() {
    return value(RunKeys.BACKEND).orElse(List.of());
  }

  /** Whether a backend is a candidate. All are, unless the file lists some. */
  public boolean includes(String backend) {
    return backends().isEmpty() || backends().contains(backend);
  }

  /** Whether a candidate uses the protocol. */
  public boolean includes(Protocol protocol) {
    return backends().isEmpty()
        || backends().stream().map(PROTOCOLS::get).anyMatch(protocol::equals);
  }

  /** The values of min ISR that the user gave to the candidates, ascending. */
  public List<Integer> minInSync() {
    return minInSyncKeys().stream()
        .flatMap(one -> MinInSyncSweep.values(one.text()).stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** The round trip in seconds, if the file gives one. */
  public Optional<DelayDistribution> roundTrip() {
    return value(CellKeys.ROUND_TRIP).map(Deployment::roundTrip);
  }

  /** The round trips that a run simulates for this value: each direction draws its own delay. */
  private static DelayDistribution roundTrip(String text) {
    Delay way = Delay.parse(RoundTrip.eachWay(text));
    return sampled(random -> way.sampleNs(random) + way.sampleNs(random));
  }

  /** The time of an fsync of overwritten data in seconds, if the file gives one. */
  public Optional<DelayDistribution> fsync() {
    return value(FsyncDelay.KEY).map(Deployment::fsync);
  }

  /** The times of the flushes that a run simulates for this value. */
  private static DelayDistribution fsync(String text) {
    FsyncDelay delay = FsyncDelay.parse(text);
    return sampled(
        random ->
            delay.usual().sampleNs(random)
                + (random.nextDouble() < delay.stallShare() ? delay.stall().sampleNs(random) : 0));
  }

  private static DelayDistribution sampled(ToLongFunction<SplittableRandom> nanos) {
    SplittableRandom random = new SplittableRandom(1);
    return DelayDistribution.ofSamples(
        DoubleStream.generate(() -> nanos.applyAsLong(random) / 1e9).limit(DRAWS).toArray());
  }
}
