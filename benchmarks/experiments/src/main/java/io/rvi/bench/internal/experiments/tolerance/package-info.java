/**
 * Measures how many crashes a cluster tolerates before writes stop, and how many disk losses an
 * acknowledged record survives. Start with {@code ToleranceExperiment}, which plans the trials, and
 * then read {@code CrashTrial} and {@code LossTrial}.
 *
 * <p>Each count is the minimum over all trials, because a failure that is survived only sometimes
 * does not count. A crash leaves the page cache intact, so only the first flush class is tested
 * repeatedly. Each other class gets one trial, or none in a plain {@code ./rvi run}.
 *
 * <p>In the first kill order, a trial watches the healthy cluster for twice {@code
 * failureDetection}. It then kills one follower, watches for as long again, and restarts the
 * follower before it kills the leader.
 *
 * <p>If a trial is undecided, or its cluster does not keep up within 30 s, it starts over once at
 * 20 appends per second. If a trial fails, is undecided or contradicts theory, the bundle keeps the
 * end of each node's log.
 *
 * <p>A disk-loss trial writes one topic with all replicas running (for L_full), and another with
 * just enough to acknowledge a record (for L).
 *
 * <p>Both trials of service after disk losses run in the first repetition, but the one for {@code
 * permanent-loss.served} is skipped if L is 0. That trial also runs in the last two of every four
 * repetitions (3, 4, 7, 8 and so on).
 *
 * <p>When {@code brief} halts nodes, up to eight cells run at once, each on its own cluster. The
 * leader is first halted and restarted twice, so {@code leader-kill} is the median of three stalls.
 *
 * <p>When ZooKeeper shares the replicas' machines, its ensemble has one server on one or two
 * machines, three servers on three or four machines, and otherwise five servers. The machines that
 * run a ZooKeeper server fail first, beginning with the ensemble's leader.
 */
@NullMarked
package io.rvi.bench.internal.experiments.tolerance;

import org.jspecify.annotations.NullMarked;
