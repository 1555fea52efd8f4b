package io.rvi.bench.plan;

import io.rvi.api.Flush;
import io.rvi.bench.history.Payload;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.Service;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import io.rvi.spi.server.ServerBackend;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * One configuration to measure. Several measurements may share a cluster or its JVMs.
 *
 * @param replicas the number of replicas of each partition, which is also the number of nodes; 1 or
 *     more
 * @param flush whether a replica must fsync a record before its copy counts towards an
 *     acknowledgement
 * @param recordBytes payload bytes of a record, {@value #RECORD_BYTES_MIN} or more
 * @param settings the backend's settings, except {@code flush}
 * @param crashes whether replicas are killed and restarted after latency has been measured
 * @param declaration the backend's protocol and traits, which are stored so that a bundle can be
 *     read without the backend
 */
public record Cell(
    String backend,
    int replicas,
    Flush flush,
    int recordBytes,
    Topology topology,
    Map<String, String> settings,
    boolean crashes,
    Declaration declaration) {
  /**
   * The smallest record size in bytes. Each record must have room to identify its writer and its
   * sequence number.
   */
  public static final int RECORD_BYTES_MIN = Payload.BYTES_MIN;

  /** The setting that trades write availability for the number of copies of each append. */
  public static final String MIN_IN_SYNC = "min.insync.replicas";

  /** A backend's protocol, whether its clusters include ZooKeeper, and its other traits. */
  public record Declaration(ReplicationProtocol protocol, boolean zooKeeper, List<Trait> traits) {
    /** Copies the list of traits, which is missing in older plans. */
    public Declaration {
      traits = traits == null ? List.of() : List.copyOf(traits);
    }

    /** A declaration without traits. */
    public Declaration(ReplicationProtocol protocol, boolean zooKeeper) {
      this(protocol, zooKeeper, List.of());
    }
  }

  /** A property of a backend that a plan's steps, estimates or report depend on. */
  public enum Trait {
    /** The backend runs the servers of a third-party product. */
    EXTERNAL,
    /** The backend's servers are not JVMs. */
    NATIVE,
    /** The backend maps the log onto a key-value store. */
    KEY_VALUE_STORE,
    /** The backend's clusters include controllers, which store no records. */
    CONTROLLERS,
    /** The backend's nodes notice a killed peer without waiting for a timeout. */
    NOTICES_KILLS,
    /** Traffic between the backend's nodes cannot be cut or delayed. */
    NO_LINK_FAULTS,
    /** Every node holds every partition. */
    NO_PLACEMENT,
    /** A stopped node's log cannot be read. */
    NO_OFFLINE_READING,
    /**
     * The backend's failure detection time cannot be set, so its outages are not comparable with
     * those of other backends.
     */
    FIXED_DETECTION,
    /** The backend's replication group expels crashed nodes, which shrinks the quorum. */
    NO_FIXED_MEMBERSHIP,
    /** The backend's nodes run in JVMs that rvi starts, and each node needs its own JVM. */
    NEEDS_OWN_JVM,
    /**
     * After all in-sync replicas have crashed, the backend elects the last leader, even if that
     * replica has lost records.
     */
    ELECTS_LAST_LEADER,
    /** The backend has no group commit, so with {@code flush=group} it syncs each request. */
    NO_GROUP_COMMIT
  }

  /** Creates a cell, and asks its backend for the declaration that applies to these settings. */
  public Cell(
      String backend,
      int replicas,
      Flush flush,
      int recordBytes,
      Topology topology,
      Map<String, String> settings,
      boolean crashes) {
    this(
        backend,
        replicas,
        flush,
        recordBytes,
        inEffect(backend, topology),
        inEffect(backend, settings),
        crashes,
        declared(backend, settings));
  }

  public Cell {
    if (declaration == null) {
      // Plans stored before rules version 3 have no declaration, so infer it by the rule that was
      // used to judge those plans.
      boolean inSync =
          backend.equals("isr") || "in-sync".equals(settings.get("memory.replication"));
      declaration =
          new Declaration(
              inSync ? ReplicationProtocol.IN_SYNC_SET : ReplicationProtocol.MAJORITY,
              declared(backend, settings).zooKeeper());
    }
    settings = Map.copyOf(settings);
    if (replicas < 1) {
      throw new IllegalArgumentException("replicas are 1 or more, not " + replicas);
    }
    if (recordBytes < RECORD_BYTES_MIN) {
      throw new IllegalArgumentException(
          "recordBytes must be at least "
              + RECORD_BYTES_MIN
              + ", so that a record can be told from all others, not "
              + recordBytes);
    }
  }

  /** A backend whose nodes cannot share a JVM keeps a process for each. */
  private static Topology inEffect(String name, Topology given) {
    boolean isApart =
        given == Topology.SHARED
            && Lab.backends().stream()
                .anyMatch(one -> one.name().equals(name) && !new BackendSupport(one).canShareJvm());
    return isApart ? Topology.PROCESSES : given;
  }

  /**
   * Returns the settings with {@code failureDetection} replaced by the backend's fixed detection
   * time, if it has one. Trials derive their waits from that setting, so it must be the real time.
   */
  private static Map<String, String> inEffect(String name, Map<String, String> given) {
    Map<String, String> settings = new TreeMap<>(given);
    try {
      if (Lab.backend(name) instanceof ServerBackend servers) {
        servers
            .fixedFailureDetection()
            .map(SettingType.DURATION.writer())
            .ifPresent(time -> settings.put(CommonSettings.FAILURE_DETECTION.key(), time));
      }
    } catch (SettingException unknownBackend) {
      // The unknown backend is reported when the cluster starts.
    }
    return settings;
  }

  private static Declaration declared(String name, Map<String, String> given) {
    try {
      LogBackend backend = Lab.backend(name);
      return new Declaration(
          backend.protocol(Settings.resolve(backend.settings(), given)),
          backend.services().contains(Service.ZOOKEEPER),
          BackendSupport.traits(backend));
    } catch (SettingException e) {
      // Starting the cluster reports the unknown backend or the bad setting.
      return new Declaration(ReplicationProtocol.UNDECLARED, false);
    }
  }

  /**
   * Whether the backend declares a replication protocol. If it does not, theory does not apply, and
   * the cell has no prediction, baseline or claim.
   */
  public boolean declaresProtocol() {
    return declaration.protocol() != ReplicationProtocol.UNDECLARED;
  }

  /** Whether this cell's backend declared the trait. */
  public boolean has(Trait trait) {
    return declaration.traits().contains(trait);
  }

  /** Returns how the backend really syncs, which differs if it has no group commit. */
  public Flush flushInEffect() {
    return flush == Flush.GROUP && has(Trait.NO_GROUP_COMMIT) ? Flush.EACH : flush;
  }

  /**
   * Returns how many replicas must be in sync to accept an append, or 1 if the backend has no such
   * setting.
   */
  public int minInSync() {
    return Integer.parseInt(settings.getOrDefault(MIN_IN_SYNC, "1"));
  }

  /**
   * The name in plans and results, such as {@code isr-n3-none-1024}, or {@code isr-n3-m2-none-1024}
   * if min ISR is above 1.
   */
  public String name() {
    return (backend + "-n" + replicas)
        + (minInSync() > 1 ? "-m" + minInSync() : "")
        + ("-" + flush.name().toLowerCase(Locale.ROOT) + "-" + recordBytes);
  }
}
