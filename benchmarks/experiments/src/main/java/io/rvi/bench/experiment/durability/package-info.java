/**
 * Measures how many records are lost because of power failures and unsafe settings. Start with
 * {@code DurabilityExperiment}, which plans the trials, and then read {@code DurabilityTrial}.
 *
 * <p>In a power loss, the affected disks fail while appends are in flight, so an fsync that is in
 * progress never completes. rvi then kills the nodes. To simulate a reboot, it changes the file
 * that {@code storage.boot.token} names. With fsync, rvi freezes the processes before the disks
 * fail, because ext4 can report success for an fsync that overlaps the failure.
 *
 * <p>Lost records are counted in two ways: from the recorded history of appends and reads, and from
 * the sequence numbers in the payloads. The two counts must agree.
 *
 * <p>To show that a power loss took effect, rvi compares each affected replica's log end shortly
 * before the loss with what is on its disk afterwards.
 *
 * <p>In {@code acker-with-laggards}, a majority of the replicas (or min ISR, if that is larger)
 * acknowledges records while the others are down. One follower of that majority loses power, and
 * then the rest of the majority crashes with its disks intact. {@code acker-last} reverses that
 * order. With ISR and Kafka, the second failure waits until the first has shrunk the in-sync set.
 *
 * <p>If a design can lose records in theory, each of its trials keeps appending past one
 * write-back, and loses power during the next period. If a design must not lose records, an early
 * power loss is the harder test, so its trials normally do not wait for a write-back. In {@code
 * acker-with-laggards} and {@code acker-last} without fsync, only the first trial of such a design
 * loses power early. The later trials lose power at the same points of the write-back period as
 * those of the other backends, so that the backends can be compared.
 *
 * <p>With {@code writeBack=kernel}, the period is {@code vm.dirty_expire_centisecs} plus {@code
 * vm.dirty_writeback_centisecs}. With a duration, which may not be longer than that, rvi simulates
 * the write-back by flushing the disks once, after at most 2 s of appends.
 */
@NullMarked
package io.rvi.bench.experiment.durability;

import org.jspecify.annotations.NullMarked;
