package io.rvi.spi;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * A property that must be equal across backends for a fair comparison, or must at least be
 * disclosed. Every backend reports the property in the same form, whatever its configuration keys
 * are called. If an item corresponds to a common setting, the backend reports the effective value,
 * because a backend-specific key may override the common one.
 */
public enum ParityItem {
  /** When a replica's copy counts toward a commit. */
  FLUSH(CommonSettings.FLUSH),
  /**
   * The timing of background fsyncs, which determines how much data is lost if all replicas lose
   * power. Reported only with flush {@code none}.
   */
  UNAWAITED_FSYNC("fsyncNotWaitedFor", true),
  /** How long a client waits to fill a batch. */
  LINGER(CommonSettings.LINGER),
  /** The maximum payload size of an append request. */
  BATCH_BYTES(CommonSettings.BATCH_BYTES),
  /** The maximum number of append requests in flight. */
  IN_FLIGHT(CommonSettings.IN_FLIGHT),
  /** The maximum payload size of a client's pending appends. */
  PENDING_BYTES(CommonSettings.PENDING_BYTES),
  /** The maximum size of a record. */
  RECORD_BYTES_MAX(CommonSettings.RECORD_BYTES_MAX),
  /** Who compresses records and with which codec, or {@code none}. */
  COMPRESSION("compression", false),
  /** The time limit of a client operation. */
  REQUEST_DEADLINE(CommonSettings.REQUEST_DEADLINE),
  /** The mean time from a crash to its detection, taking all settings into account. */
  FAILURE_DETECTION(CommonSettings.FAILURE_DETECTION),
  /** How long a node's disk may hang before the node gives up leadership. */
  STALL_MAX(CommonSettings.STALL_MAX),
  /** How long or how many times a client retries an append before it reports an unknown outcome. */
  RETRIES("retries", false),
  /** Which node leads a new partition. */
  LEADER_PLACEMENT("leaderPlacement", false),
  /** How often leadership moves back to the preferred leaders. */
  LEADER_BALANCE(CommonSettings.LEADER_BALANCE),
  /**
   * The client's backoff between retries. The ISR and Raft backends share one client, but another
   * product's client has its own.
   */
  RETRY_PAUSE("retryPause", true),
  /** Which replicas an acknowledgement waits for. This is the difference being studied. */
  ACK_POINT("ackPoint", true),
  /** The transport between nodes, and between clients and nodes. */
  TRANSPORT("transport", true),
  /**
   * The maximum number of replication messages in flight to one follower. Each design has its own
   * default, so a difference does not block a run; to make the backends equal, set {@link
   * CommonSettings#REPLICATION_WINDOW}.
   */
  REPLICATION_WINDOW("replicationWindow", true),
  /**
   * A description of the backend in the form {@code summary: differences}. The summary says what
   * the backend is, and appears at the top of a report. The second part says how the backend
   * differs from any product that readers may mistake it for.
   */
  IMPLEMENTATION("implementation", true);

  private final String key;
  private final boolean isInherent;

  ParityItem(Setting<?> setting) {
    this(setting.key(), false);
  }

  ParityItem(String key, boolean isInherent) {
    this.key = key;
    this.isInherent = isInherent;
  }

  /** The item's name in messages and in the table that compares the backends' values. */
  public String key() {
    return key;
  }

  /**
   * Whether backends may differ in this item by design, so that a difference does not block a run.
   */
  public boolean isInherent() {
    return isInherent;
  }

  /**
   * The items that follow directly from the common settings, plus compression {@code none}. This is
   * a starting point for {@link LogBackend#effective(Settings)}.
   *
   * @return a mutable map of each item's value as text
   */
  public static Map<ParityItem, String> ofCommon(Settings settings) {
    Map<ParityItem, String> stated = new EnumMap<>(ParityItem.class);
    stated.put(COMPRESSION, "none");
    for (ParityItem item : List.of(values())) {
      CommonSettings.all().stream()
          // Skip inherent items, because only the backend knows their effective values.
          .filter(setting -> !item.isInherent && setting.key().equals(item.key))
          .forEach(setting -> stated.put(item, text(settings, setting)));
    }
    return stated;
  }

  private static <T> String text(Settings settings, Setting<T> setting) {
    return setting.type().writer().apply(settings.get(setting));
  }
}
