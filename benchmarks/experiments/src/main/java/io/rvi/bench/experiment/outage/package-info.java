/**
 * Measures how long writes stall after each kind of failure. Start with {@code OutageExperiment},
 * which plans the trials, and then read {@code OutageCluster}.
 *
 * <p>Events run in seeded random order. A cluster is replaced after about six trials of each event,
 * and an event with five or more trials runs on at least two clusters. The events {@code none},
 * {@code leader-cut-off}, {@code zookeeper-server-lost} and {@code rolling-restart} get a third as
 * many trials as the others, and {@code quorum-and-follower-lost} gets at most three per cluster.
 *
 * <p>Before each trial, the cluster must be healthy and stay unchanged until every timeout that the
 * previous fault started has passed. If the cluster does not settle within a minute, this step of
 * the run fails. The fault is then injected at a seeded random point in the failure detector's
 * cycle.
 *
 * <p>The {@code detection} experiment: measures outages and false failure detections for several
 * failure detection timeouts. Start with {@code DetectionExperiment}.
 */
@NullMarked
package io.rvi.bench.experiment.outage;

import org.jspecify.annotations.NullMarked;
