package io.rvi.raft.client;

import io.rvi.raft.config.RatisProperties;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import java.time.Duration;

/**
 * The limits and timeouts that a client derives from its settings.
 *
 * @param recordBytesMax the maximum payload of a record
 * @param batchBytes the maximum payload of a batch, unless the batch holds a single larger record
 * @param batchRecords the maximum number of records in a batch
 * @param inFlight the maximum number of unacknowledged batches per partition
 * @param linger how long a record waits for others while an earlier batch is in flight
 * @param deadline the time limit of an operation; slightly below {@code request.deadline}, so that
 *     the caller sees the failure before {@code request.deadline} expires
 * @param leaderCheckDelay how long the client waits for a response before it looks for a newer
 *     leader
 */
record ClientLimits(
    int recordBytesMax,
    int batchBytes,
    int batchRecords,
    int inFlight,
    Duration linger,
    Duration deadline,
    Duration leaderCheckDelay) {
  private static final Duration MARGIN_MAX = Duration.ofMillis(50);

  static ClientLimits of(Settings settings) {
    Duration deadline = settings.get(CommonSettings.REQUEST_DEADLINE);
    Duration twentieth = deadline.dividedBy(20);
    return new ClientLimits(
        settings.get(CommonSettings.RECORD_BYTES_MAX),
        settings.get(CommonSettings.BATCH_BYTES),
        RatisProperties.BATCH_RECORDS_MAX,
        settings.get(CommonSettings.IN_FLIGHT),
        settings.get(CommonSettings.LINGER),
        deadline.minus(twentieth.compareTo(MARGIN_MAX) < 0 ? twentieth : MARGIN_MAX),
        settings.get(CommonSettings.FAILURE_DETECTION).dividedBy(4));
  }

  /**
   * Returns the queuing delay above which a node counts as overloaded. This delay is far shorter
   * than an election timeout.
   */
  Duration overloadDelay() {
    return leaderCheckDelay.dividedBy(8);
  }
}
