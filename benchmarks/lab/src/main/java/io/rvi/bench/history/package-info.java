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
 */
@NullMarked
package io.rvi.bench.history;

import org.jspecify.annotations.NullMarked;
