/**
 * Records the history of all operations on one log, and checks it against the log's guarantees.
 *
 * <p>A {@link io.rvi.bench.history.RecordedProducer} appends self-describing {@linkplain
 * io.rvi.bench.history.Payload payloads}, and a {@link io.rvi.bench.history.RecordedReader} reads
 * them. A {@link io.rvi.bench.history.LogScan} reads a whole log, either from a running cluster or
 * from a stopped node's directory. All three record what they observe with a {@link
 * io.rvi.bench.history.HistoryWriter}. Afterwards the {@link io.rvi.bench.history.Checker} reads
 * the history file with a {@link io.rvi.bench.history.HistoryReader} and reports any violations.
 * The checker knows nothing about a backend's internals. Start reading at {@code Checker}.
 *
 * <p>All timestamps come from {@link java.lang.System#nanoTime}. The producers and readers of one
 * history run in the same JVM, so their timestamps are comparable.
 *
 * <h2>Deleted records</h2>
 *
 * <p>A scan continues at the start of a log, and the checker then judges the deleted prefix by
 * {@code log.retention.bytes} and {@code log.retention.ms}. A replica that deleted more than they
 * allow is a violation, and so is a gap after the start. The size limit does not excuse the
 * deletion of a record that is younger than twice {@code request.deadline}. Ages have a tolerance
 * of one second for clock skew.
 *
 * <p>A client cannot see sizes on disk, and Raft logs every resent batch. The checker therefore
 * assumes that each record has 256 bytes of headers and is stored twice, plus once for every 5 ms
 * that its append was in flight. It notices a deletion against the size limit only once the log is
 * below about half of that limit, or much less with small records or slow appends.
 *
 * <p>Each deleted offset at which nobody saw a record must be explained by a separate append with
 * an unknown outcome, whose send time and place in its producer's order fit that offset. This
 * reveals a duplicate that was deleted unread, unless such an append could have been in its place.
 * The rule is skipped in a history that was cut short.
 *
 * <p>The verdict counts the records that were deleted before they were read back. Such a record is
 * still found to be lost if another acknowledgement or a read shows a different record at its
 * offset. If a backend has neither key, a scan that meets deleted records is incomplete.
 *
 * <h2>Loads</h2>
 *
 * <p>After a latency load, rvi reads every acknowledged record back, and after a throughput load it
 * reads a seeded sample. If a record is missing or different, the run exits with code 4. Records
 * that retention has deleted are counted, but cannot be checked. They count as lost if the log has
 * no limit, or if the load began too recently for either limit to apply. The read-back does not
 * judge the size of the log, because it cannot see the space that resent batches take.
 *
 * <p>During a round, rvi watches the topic's replicas. If one leaves the in-sync set, stops
 * responding or stops replicating, the round is repeated, at most twice per load.
 */
@NullMarked
package io.rvi.bench.history;

import org.jspecify.annotations.NullMarked;
