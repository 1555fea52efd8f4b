package io.rvi.client;

import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import java.util.concurrent.TimeUnit;

/**
 * A client's settings, and the time limits derived from them.
 *
 * @param clientId the client's name in messages
 * @param recordBytesMax the largest payload of a record
 * @param batchBytes the payload size of a full batch
 * @param inFlight the maximum number of requests in flight per partition
 * @param pendingBytesMax the limit on the total payload size of pending appends
 * @param lingerNanos how long a record waits for others while a request is in flight
 * @param deadlineNanos the longest that an operation may take
 * @param detectionNanos how long a node may be silent before it counts as dead
 */
public record ClientSettings(
    String clientId,
    int recordBytesMax,
    int batchBytes,
    int inFlight,
    long pendingBytesMax,
    long lingerNanos,
    long deadlineNanos,
    long detectionNanos) {
  /** The most records in a batch. This bounds the encoded size of a batch of empty records. */
  public static final int BATCH_RECORDS_MAX = 16_384;

  /** The maximum interval between ticks, which are the periodic checks of pending appends. */
  private static final long TICK_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(250);

  private static final int SUSPICIONS_PER_DETECTION = 4;

  /**
   * The minimum number of ticks per request deadline. An operation can fail one tick early, so a
   * tick must be a small fraction of the deadline.
   */
  private static final int TICKS_PER_DEADLINE = 20;

  /** Reads the common settings. */
  public static ClientSettings of(String clientId, Settings settings) {
    return new ClientSettings(
        clientId,
        settings.get(CommonSettings.RECORD_BYTES_MAX),
        settings.get(CommonSettings.BATCH_BYTES),
        settings.get(CommonSettings.IN_FLIGHT),
        settings.get(CommonSettings.PENDING_BYTES),
        settings.get(CommonSettings.LINGER).toNanos(),
        settings.get(CommonSettings.REQUEST_DEADLINE).toNanos(),
        settings.get(CommonSettings.FAILURE_DETECTION).toNanos());
  }

  /** Why everything fails once the client is closed. */
  public String closedMessage() {
    return "client " + clientId + " is closed";
  }

  /** How often pending appends are checked. */
  long tickNanos() {
    return Math.min(TICK_NANOS_MAX, Math.min(suspicionNanos(), deadlineNanos / TICKS_PER_DEADLINE));
  }

  /**
   * How long an operation may run before the client fails it. This is one tick less than the
   * deadline, so that the operation never overruns the deadline.
   */
  long lifetimeNanos() {
    return deadlineNanos - tickNanos();
  }

  /**
   * How long a request may go unanswered before the client asks all nodes who the leader is. This
   * is well below the failure detection time, so that the client finds a new leader as soon as one
   * is elected.
   */
  public long suspicionNanos() {
    return detectionNanos / SUSPICIONS_PER_DETECTION;
  }
}
