/**
 * Theoretical predictions for the experiments, computed from measured inputs. The functions are
 * deterministic: they use no clock and no cluster, and any randomness is seeded. Start with {@code
 * Outlook}, which combines the individual models.
 *
 * <p>Notation: n replicas, N = n - 1 followers, a majority of q = floor(n/2) + 1 replicas, k = q -
 * 1 follower acknowledgements to reach a majority, and m = {@code min.insync.replicas}.
 *
 * <p>{@code Forecast} gives the forecasts of {@code rvi predict}. Its times are in seconds, and its
 * rates are per second.
 *
 * <p>Availability and loss come from a continuous-time Markov chain in which each machine is up,
 * down or rebuilding a lost disk. Failures that hit every machine, and the time spent in failovers,
 * are added to the chain's result. Tests compare the chain and the latency model with Monte Carlo
 * simulations.
 *
 * <p>The model assumes that a record is on every replica that was running when it was acknowledged.
 * The record is lost if all those replicas lose their disks before another replica returns and
 * copies it.
 *
 * <p>ISR keeps writing without ZooKeeper until an in-sync replica fails or restarts. With {@code
 * dedicated} ZooKeeper servers, a replica rarely fails while ZooKeeper is down. With {@code
 * co-located} servers, the same machine failure can end ZooKeeper's quorum and take down an in-sync
 * replica.
 *
 * <p>A forecast gives the yearly loss probability ({@code loss/yr}) and a pessimistic bound on it.
 * Unlike the chain, the bound assumes that a disk can be rebuilt while the other replicas are down.
 * When min ISR equals the replica count, the true loss can therefore slightly exceed this bound.
 *
 * <p>The mean time to repair, {@code mttr}, includes the time that a returning replica needs to
 * catch up, provided that there is a leader. Each brief crash, after which the node restarts at
 * once, costs one failover. For a design that tolerates no crash, brief crashes are not counted.
 *
 * <p>A witness votes on commits and in elections, but cannot lead. A witness receives every record,
 * but keeps a record only until all full replicas (those that are not witnesses) have it. Witnesses
 * therefore save storage but no traffic. If all full replicas lose their disks, the log is lost.
 */
@NullMarked
package io.rvi.bench.model;

import org.jspecify.annotations.NullMarked;
