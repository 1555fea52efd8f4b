/**
 * Measures how many crashes a cluster tolerates before writes stop, and how many disk losses an
 * acknowledged record survives. Start with {@code ToleranceExperiment}, which plans the trials, and
 * then read {@code CrashTrial} and {@code LossTrial}.
 *
 * <p>Each count is the minimum over all trials, because a failure that is survived only sometimes
 * is not tolerated. A crash leaves the page cache intact, so only the first flush class (fsync
 * mode) is tested repeatedly. Each other class gets one trial, or none in a plain {@code ./rvi
 * run}.
 *
 * <p>A trial that kills the replicas one at a time, leader first, begins by watching the healthy
 * cluster for twice {@code failureDetection}. It then kills one follower, watches for the same
 * time, and restarts the follower before it kills the leader.
 *
 * <p>A crash trial is undecided if its cluster is too slow to give a result, for example if it does
 * not keep up with the load within 30 s. Such a trial starts over once, at no more than 20 appends
 * per second. If a trial fails, is undecided or contradicts theory, the bundle keeps the end of
 * each node's log.
 *
 * <p>A disk-loss trial writes one topic while all replicas are running, and counts the disk losses
 * that its records survive (L_full). It does the same for a second topic, which it writes while
 * only enough replicas to acknowledge a record are running (L).
 *
 * <p>Two trials test whether service returns after disk losses, and both run in the first
 * repetition. The trial behind {@code permanent-loss.served} is skipped there if L is 0. That trial
 * also runs in the last two of every four repetitions (3, 4, 7, 8 and so on).
 *
 * <p>When the preset {@code brief} halts nodes inside the client's JVM instead of killing
 * processes, up to eight cells run at once, each on its own cluster. The leader is first halted and
 * restarted twice, so the figure {@code leader-kill} is the median of three stalls.
 *
 * <p>When ZooKeeper shares the replicas' machines, the ensemble has one server if there are one or
 * two machines, three servers if there are three or four, and otherwise five servers. The machines
 * that run a ZooKeeper server fail first, beginning with the ensemble's leader.
 */
@NullMarked
package io.rvi.bench.experiment.tolerance;

import org.jspecify.annotations.NullMarked;
