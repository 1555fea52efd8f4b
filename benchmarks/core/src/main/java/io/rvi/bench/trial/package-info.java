/**
 * Provides the clusters, loads and audits that several experiments share. Start with {@code
 * TrialContext}, which every trial receives, and then read {@code LoadTrial}.
 *
 * <p>{@code RecoveryWatch} decides whether a cluster has recovered from a fault. A timeout alone
 * does not prove that recovery failed, because a busy machine causes timeouts too.
 *
 * <p>A fault is injected only into a healthy cluster. Its running replicas must be in sync. Over
 * the last half second, the median append latency must be within a limit, and every append within
 * three times that limit. The limit is the longer of 100 ms and a sixth of {@code
 * failureDetection}, plus {@code linger}. The experiment {@code deployment} adds three round trips.
 *
 * <p>Writes count as stopped only if the surviving nodes answer status requests within 250 ms but
 * commit nothing. This must last for the longest of {@code resumeMax}, five times {@code
 * failureDetection}, and twice the cluster's slowest recovery (capped at a minute). A stop that the
 * backend's protocol does not predict must last ten times as long, up to a minute. If the protocol
 * rules out a stop, each running replica must also report its state, and ZooKeeper must respond
 * promptly.
 *
 * <p>If the nodes respond slowly, that proves nothing, so the trial waits up to a minute longer. If
 * writes have neither resumed nor been confirmed as stopped by then, the trial is undecided.
 *
 * <p>A trial that is void before its fault is replaced, at most twice. That applies if a fault
 * finds no node to aim at, if a fault schedule finds the cluster unhealthy, and if a durability
 * trial fails while it starts its cluster or writes its records, even after it has stopped the
 * replicas that are not to acknowledge them. A trial is never replaced once its fault has been
 * injected, or if an acknowledged record was lost or could not be read back. A void durability
 * trial reads its records from the disks, so every disk must be readable. A safety violation gives
 * exit code 4 even if its trial is void.
 */
@NullMarked
package io.rvi.bench.trial;

import org.jspecify.annotations.NullMarked;
