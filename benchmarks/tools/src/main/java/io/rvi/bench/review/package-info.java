/**
 * Builds the design review. Quorum arithmetic sizes a cluster for each protocol, and stored
 * measurements confirm or rule out each design. All decisions are made in Java; the HTML page only
 * looks up precomputed answers. Start with {@code Review}.
 *
 * <h2>Sizing</h2>
 *
 * <p>Writes are judged from a healthy cluster. Records are judged in the worst case, in which only
 * a majority, or min ISR replicas, hold them. Servers are spread evenly, and the fullest zone is
 * lost. Kafka needs {@code broker.rack} to spread replicas in this way.
 *
 * <ul>
 *   <li>Raft needs a majority to stay up, and always gets fsync.
 *   <li>ISR needs min ISR replicas and a majority of its coordinators (ZooKeeper servers or Kafka
 *       controllers) to stay up. The sizes let coordinators share the replicas' machines. Kafka's
 *       manual advises against that in a critical cluster, so the review also gives the count with
 *       separate ones.
 *   <li>ISR gets fsync if it must survive either power loss. rvi's ISR survives {@code power=one}
 *       without it, but Kafka does not, and the recommendation holds for Kafka.
 * </ul>
 *
 * <p>A majority that has lost its disks does not recover by itself. To keep writing after N disk
 * losses without a forced recovery, Raft needs 2N + 1 replicas, and ISR as many coordinators.
 *
 * <h2>Costs</h2>
 *
 * <p>With {@code --rate}, a review gives three costs, in decimal units. For n replicas and a
 * payload of P bytes per second, the leaders send P &times; (n - 1), and the cluster writes and
 * stores P &times; n. The cross-zone share assumes that every replica leads equally often. Headers,
 * compression, the file system and the traffic of clients are left out, so measured traffic is
 * higher. {@code acks=1} changes none of the costs, because the followers still copy every record.
 *
 * <h2>Evidence</h2>
 *
 * <p>Trials of the backends {@code raft}, {@code isr} and {@code kafka}, including JMH's, are
 * evidence for a recommendation with the same replicas and min ISR. They count on any hardware. A
 * failure that no trial covers is labelled "by theory".
 *
 * <p>A recommendation is ruled out if any such trial violated a safety guarantee, stopped writing
 * in a required zone loss, or survived too few crashes or disk losses. It is also ruled out if a
 * trial lost records, unless that was a power loss without fsync or a deliberately unsafe setting.
 * Some trials are too weak to decide. A count of lost records totals trials of a worst case, and is
 * not a loss rate.
 *
 * <h2>Times</h2>
 *
 * <p>A write takes at least your round trip, plus your fsync time if it waits for one. The
 * exception is a Raft leader whose zone holds a majority. If one site is far, ISR waits for it,
 * whereas Raft does so only when it leads from there or the near sites have lost their majority. A
 * cluster with fewer replicas than zones avoids the far site.
 *
 * <p>A review, its appendix and the results page leave out every time that has a mark, is affected
 * by a problem of its run, or is a preview. {@code cite} still prints such a time, with its
 * warning. The longest stall of your own cluster is left out only if it has a mark, because no
 * problem of the run undoes a stall that was seen.
 *
 * <p>The review quotes a latency only from a run that is like your system in flush class, replica
 * count, network, disk and load. It prefers Kafka to rvi's ISR, and a p99 to a median, and
 * otherwise says that there is no figure. It quotes one run for both designs if it can, and
 * otherwise says that the times are not comparable. With {@code --rate}, it also reads sweeps with
 * steps of at least 30 s, and says if a design could not keep up. It skips any published sweep on
 * tmpfs, and says so if a run of yours kept its data in memory. From a round trip of 5 ms, it says
 * how many round trips the median write took in the nearest run.
 *
 * <p>Published times decide nothing, because they come from other hardware. The table of listed
 * sizes labels them "published run". Only these decide {@code --p99} and {@code --stall}:
 *
 * <ul>
 *   <li>A p99 limit below the bound of a write rules out the design.
 *   <li>A review allows four times the failure detection time for a failover, or more if your own
 *       run took more, and names a timer that fits. The shortest practical timer is 100 ms or three
 *       writes, whichever is longer. By theory, Kafka's default timers fit 15 s after a crash, and
 *       46 s if a broker hangs or a zone falls silent.
 *   <li>A time from your own run of the design that may be cited without a caution meets a limit if
 *       its whole interval is within it, and rules out the design if the whole interval is over it.
 *       The run must be no preview, have kept every guarantee, and be comparable to your system. A
 *       time meets a limit only if it comes from at least five measurements. A pooled p99 rules out
 *       nothing, but the median of its load can.
 * </ul>
 *
 * <p>While the p99 is undecided, the review prints the {@code rvi jmh} command that simulates your
 * network and disk on one machine, unless you already ran that. With several zones, it first asks
 * for your round trip. It then quotes that run, judges the limit on it, and says that the times are
 * simulated. If a delay varies or has stalls, only a run with the same value decides. A simulated
 * disk decides no stall limit.
 *
 * <p>It also advises a run on your hosts at your {@code --rate}, from 10 to 1,000,000 appends a
 * second. A fast or large load gets a retention of 512 MiB for each replica.
 *
 * <p>Kafka's trials stop no controller. Losing the active one adds {@code
 * controller.quorum.fetch.timeout.ms} and an election, which rvi has not measured.
 *
 * <p>A cluster that you measured with {@code attach} is judged as deployed, from all runs under its
 * name. A lost record, writes that waited for the heal or a stall over the limit in any of them
 * rules it out. After you repair a cluster, name only its later bundles.
 */
@NullMarked
package io.rvi.bench.review;

import org.jspecify.annotations.NullMarked;
