/**
 * The state machine of one replica. Read {@link io.rvi.isr.protocol.replica.ReplicaCore} first. The
 * package {@code io.rvi.isr.protocol} defines the terms.
 *
 * <h2>How to drive a replica</h2>
 *
 * <p>One thread owns a {@link io.rvi.isr.protocol.replica.ReplicaCore} and its {@link
 * io.rvi.isr.protocol.Effects}, and drives them in <em>turns</em>. In each turn:
 *
 * <ol>
 *   <li>Clear the effects and read a monotonic clock once.
 *   <li>Call {@code handle} for one event, or for a bounded number of queued events. The shell
 *       writes the appends of one turn together, and sends them to waiting followers together.
 *   <li>Call {@code settle} once.
 *   <li>Execute the effects in order: all of {@code persist}, then all of {@code send}, then all of
 *       {@code acknowledge}.
 * </ol>
 *
 * <p>The first turn calls {@code start} instead of handling events. Between turns, the shell may
 * query the core but may change its state only through {@code commitsReported} and {@code
 * writesEndAt}. The shell must also guarantee the following:
 *
 * <ul>
 *   <li>{@code Append} and {@code TruncateTo} run synchronously and in order, because the core
 *       treats them as done once it has emitted them. When {@code send} begins, their changes must
 *       be in the page cache rather than a user-space buffer, so that the changes are visible to
 *       reads and survive a process kill. {@code TruncateTo} is also a barrier, and is durable when
 *       it returns.
 *   <li>{@code Flush}, {@code PersistEpochStart} and {@code PersistAcceptedEpoch} may run
 *       asynchronously. Their completion events echo the values of the effect. {@code Flushed}
 *       carries the log end that was captured <em>before</em> the fsync.
 *   <li>A failed write or fsync is never retried. The rest of the turn is abandoned as described in
 *       {@link io.rvi.isr.protocol.Effects}, and the next event is {@code IoFailed} (R16).
 *   <li>Messages are delivered as they arrive, even if late or duplicated; the core itself rejects
 *       stale or misdirected messages. Messages that cannot be decoded are not delivered.
 *   <li>Every {@code ProposeIsr} eventually gets an outcome. The outcome is {@code Unknown} if the
 *       shell cannot determine the result. {@code Rejected} carries the state that was read after
 *       the rejection.
 *   <li>{@code Tick} is delivered at least every {@code tickMs}. A leader interprets a long gap
 *       between ticks as a pause of its own process.
 *   <li>Once {@code Metadata} has been handled and its effects executed, the shell acknowledges the
 *       metadata's version to the controller, even if the version was not new. If the node is
 *       assigned a partition that it does not host yet, the shell first creates an empty log and a
 *       core for that partition.
 *   <li>A partition state that the node reads from ZooKeeper on its own is delivered as {@code
 *       StateSeen}. Before the replica receives any metadata, it must receive a state that was read
 *       after the node started. {@code ConfirmState} completes only after ZooKeeper has ordered the
 *       check after all earlier writes.
 *   <li>After a turn that emits {@code Removed}, the shell removes the replica from the node before
 *       the next event. Later metadata for the partition creates a new replica. If more metadata
 *       arrives in the same turn after {@code isRemoved} became true, the shell does not
 *       acknowledge that metadata, so the controller resends it.
 *   <li>A replica receives {@code Restarted} first, unless its partition is new. If ZooKeeper holds
 *       a leader epoch that the controller does not announce in time, or the replica is comparing
 *       logs and needs to know which nodes run, the shell builds the metadata itself with {@code
 *       Metadata.ofStored} and delivers it (R22).
 *   <li>After {@code Halted}, the node deregisters. Later requests get error responses.
 * </ul>
 */
@NullMarked
package io.rvi.isr.protocol.replica;

import org.jspecify.annotations.NullMarked;
