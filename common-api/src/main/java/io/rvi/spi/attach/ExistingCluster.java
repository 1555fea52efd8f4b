package io.rvi.spi.attach;

import io.rvi.spi.StartException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that rvi did not start. Every wait is bounded.
 *
 * <p>No exception of this interface, nor of its parts, quotes the {@link ClientConfig} or wraps an
 * exception of the client library, whose messages can hold secrets.
 */
public interface ExistingCluster extends AutoCloseable {
  /**
   * What a cluster says of itself.
   *
   * @param id tells it from other clusters
   * @param racks how many the brokers name; 0 if they name none
   * @param version null if it reports none
   * @param requestNs the median time of a request that needs no disk
   */
  record Description(String id, int brokers, int racks, @Nullable String version, long requestNs) {}

  /** A topic to create, with the product's own topic settings. */
  record Topic(String name, int partitions, int replicas, Map<String, String> settings) {}

  /**
   * What a cluster reports of a topic's acknowledgements; null where it reports nothing.
   *
   * @param minInSync the fewest replicas that hold an acknowledged record
   * @param fsync whether an acknowledgement waits for it
   * @param uncleanElection whether a replica that lacks acknowledged records may become leader
   */
  record Guarantees(
      @Nullable Integer minInSync, @Nullable Boolean fsync, @Nullable Boolean uncleanElection) {}

  /** The brokers of one partition; {@code leader} is null if it has none. */
  record Partition(@Nullable Integer leader, Set<Integer> replicas, Set<Integer> inSync) {}

  /** The live brokers, and a topic's partitions in order. */
  record Placement(Set<Integer> brokers, List<Partition> partitions) {}

  /**
   * What a cluster lacks, as far as the user may see it.
   *
   * @param down the brokers that are registered or hold a replica, but are not alive
   * @param underReplicated the partitions of any topic that have a replica out of sync
   * @param topics those that the user may see
   */
  record Health(Set<Integer> down, int underReplicated, Set<String> topics) {
    public static final Health WHOLE = new Health(Set.of(), 0, Set.of());
  }

  /** A producer for one topic. Closing it fails its pending appends at once. */
  interface Writer extends AutoCloseable {
    /** The offset of a record that was acknowledged without one. */
    long NO_OFFSET = -1;

    /**
     * Completes with the record's offset once it is acknowledged. It copies the payload and never
     * blocks. A failure has a {@link StartException} as its cause. It is a {@link
     * io.rvi.api.NotCommittedException} if the client itself refused the record, with the code
     * {@code OVERLOADED} if its buffer was full.
     */
    CompletableFuture<Long> append(int partition, byte[] payload);

    /** Whether a quota has delayed this producer within the last half minute. */
    boolean isThrottled();

    @Override
    void close();
  }

  /** A consumer that starts at the oldest record and belongs to no group. For one thread. */
  interface Reader extends AutoCloseable {
    /** The payloads of the next records; none after a short wait. */
    List<byte[]> poll() throws StartException, InterruptedException;

    /** The offset below which retention has deleted records, by partition. */
    Map<Integer, Long> startOffsets() throws StartException, InterruptedException;

    /** Whether a quota has delayed it within the last half minute. Any thread may ask. */
    default boolean isThrottled() {
      return false;
    }

    @Override
    void close();
  }

  Description description();

  /** The bootstrap servers in effect, each as host:port. */
  default List<String> addresses() {
    return List.of();
  }

  /** The producer's effective settings that bear on its results. None of them is a secret. */
  Map<String, String> producerSettings();

  /** The user's client settings that are not in effect, by key. None of them is a secret. */
  List<String> ignoredSettings();

  /** The user's keys that no client defines. Never show them, as they may be parts of secrets. */
  default Set<String> unknownSettings() {
    return Set.of();
  }

  /** Sizes the clients for a load, and checks that they can be built. It writes nothing. */
  default void prepare(int partitions, int producers, int recordBytes)
      throws StartException, InterruptedException {}

  /** This describes every topic, so ask sparingly. */
  default Health health() throws StartException, InterruptedException {
    return Health.WHOLE;
  }

  /** Asks whether the topic could be created, without creating it. */
  void checkCreation(Topic topic) throws StartException, InterruptedException;

  /** Creates a topic, and waits until all its replicas are in sync. */
  void create(Topic topic) throws StartException, InterruptedException;

  /** Deletes a topic, unless it is absent. Close its writers first: they could recreate it. */
  void delete(String topic) throws StartException, InterruptedException;

  Guarantees guarantees(String topic) throws StartException, InterruptedException;

  /** One broker's current view. This gives up after a few seconds. */
  Placement placement(String topic) throws StartException, InterruptedException;

  Writer writer(String topic) throws StartException, InterruptedException;

  Reader reader(String topic, List<Integer> partitions) throws StartException, InterruptedException;

  @Override
  void close();
}
