/**
 * Generates load and records the outcome of every operation.
 *
 * <p>All figures for latency under load come from {@link io.rvi.bench.load.OpenLoop}. The open loop
 * starts operations on a schedule, regardless of how the system under test behaves, and times each
 * operation from its intended start. {@link io.rvi.bench.load.ClosedLoop} is used only for
 * single-operation latency and maximum throughput.
 *
 * <p>The open loop records one entry per operation in an {@link io.rvi.bench.load.OperationLog}.
 * Percentiles, interval logs and outages are all computed from that log, so they describe the same
 * operations. Start reading at {@code OpenLoop}.
 *
 * <p>{@code WarmUp} precedes every measurement of a time or a rate. It applies load until JIT
 * compilation has subsided and latency has stopped falling, or until it reaches a time limit.
 * {@code IntervalLoop} is the open loop for loads that are too long or too fast to keep a time for
 * each operation.
 *
 * <h2>The sender</h2>
 *
 * <p>The sender sleeps between appends and spins for at most 0.2 ms, leaving the cores to the
 * nodes. On Linux it requests minimal timer slack and real-time priority; the latter needs root or
 * {@code CAP_SYS_NICE}. macOS lengthens timed waits, so outside Linux the sender, the consumers and
 * delayed links approach each deadline in steps.
 *
 * <h2>Long loads</h2>
 *
 * <p>A load of the experiment {@code latency} is long if it has more than four million appends, or
 * more than 20,000 a second. It differs from other loads in these ways:
 *
 * <ul>
 *   <li>Its times go into up to 180 histograms, by the interval in which they were due. A
 *       percentile is at most 1% too long.
 *   <li>Above 10,000 a second, appends are due in about 1,200 groups a second, as in a rate sweep.
 *       Each append is timed by itself, and a group takes the place of a burst.
 *   <li>The sender skips an append that is over 5 s late, or over one turn if that is shorter, and
 *       counts it as failed. The rate counts as missed only if under 95% of it was acknowledged.
 *   <li>Every acknowledged record is read back after its turn, unless retention has deleted it by
 *       then. The harness keeps one checksum for each span of consecutive offsets, so a span that
 *       differs counts as one lost record.
 *   <li>A turn from which a replica dropped out is marked, but not repeated.
 * </ul>
 *
 * <p>Other experiments keep every append. Crash trials end before four million, and {@code
 * deployment}, {@code distance}, {@code faults} and {@code attach} refuse a long load.
 *
 * <p>A missed rate is the client's if the p99 of the sender's lateness exceeds one second, or both
 * 2.5% of a turn and the time that the cluster took. It is otherwise the cluster's, which includes
 * the limit of {@code inFlight} on what the client may send to it. It is both's if the sender was
 * late and over 5% of what it sent failed.
 *
 * <p>For the chart of latency over time, rvi samples three things once a second: the pauses of each
 * JVM, the time of the JVM that compiled most, and how far write-back has shrunk the machine's
 * dirty pages, including those that are being written. It cannot see write-back on remote hosts or
 * outside Linux, and it knows only the sum of the client's pauses in each second.
 *
 * <h2>Refused appends</h2>
 *
 * <p>An append is refused if it fails with {@code STORAGE} or {@code RECORD_TOO_LARGE}, which only
 * an operator can remedy. A load of {@code latency}, {@code rate}, {@code distance} or {@code
 * deployment} stops at its first refusal, and skips its remaining turns, while the other designs go
 * on. The load is marked {@code SATURATED}, has no latency or throughput, and degrades the bundle
 * with the backend's own error. If only a burst was refused, the latencies remain. A load that
 * committed nothing is {@code FAILED}. That includes a further rate on a cluster that is already
 * full, and its bursts unless a retention is set. A JMH fork fails with the error. The chart of
 * latency over time leaves refused appends out. Any other failure, such as an overloaded client or
 * a missed deadline, stays in the tail. A load under injected faults never stops at a refusal.
 *
 * <p>{@code plan}, {@code doctor}, {@code run} and {@code jmh} warn if the most log entries that a
 * load can make, and that retention keeps, would fill a backend's index on the heap. They count one
 * entry for each append. For a group of appends, they count at most {@code inFlight} + 1 for each
 * producer and partition, plus one for each full batch. The closed loops of warm-ups and bursts
 * depend on the machine, and are assumed to make 500 entries a second on cold JVMs and 5,000 on
 * warm ones.
 *
 * <h2>Warm-up</h2>
 *
 * <p>All loads of a cluster share one full warm-up, which has two stages:
 *
 * <ol>
 *   <li>Priming sends operations back to back, because a paced load makes too few requests to get
 *       the code compiled. If burst throughput will be measured on {@code isr} or {@code raft},
 *       priming includes short bursts. It runs without {@code roundTrip} and {@code fsyncDelay},
 *       which would only slow it down.
 *   <li>The load that will be measured then runs. If priming shows that it keeps a cluster busy for
 *       at most a tenth of the time, this stage runs beside that of other such clusters, unless
 *       links are delayed.
 * </ol>
 *
 * <p>Each further load on the same cluster gets a short warm-up of up to 75 seconds, which can
 * write several GiB.
 *
 * <p>A warm-up is judged by its latest span, which is a twelfth of the time so far and at least
 * four seconds. In the median second of that span, every JVM must spend less than 10% of the time
 * compiling, and the span's median latency must be at least 90% of the previous span's. A warm-up
 * of fixed length is judged by the same conditions.
 *
 * <p>{@code compileThresholdPercent} scales the nodes' JIT thresholds. Once the client's JVM is
 * warm, it also scales the 60,000 operations that are required. With {@code -jvmArgsPrepend} or
 * {@code -f 0}, the client of {@code LatencyByReplicas} keeps the default thresholds and needs all
 * of them.
 *
 * <h2>Collectors</h2>
 *
 * <p>Wherever latency or throughput is measured, every JVM backend runs with {@code -XX:+UseG1GC
 * -XX:MaxGCPauseMillis=10 -XX:+AlwaysPreTouch}, and on Linux with {@code
 * -XX:+UseTransparentHugePages}. A heap of 128 MiB to 8 GiB also gets {@code
 * -XX:G1HeapRegionSize=4m}, because with smaller regions a record of 1 MiB takes twice its size.
 * The serial collector lengthens a Raft node's tail, because it copies all recently cached entries
 * at once into pages that the kernel has yet to supply.
 */
@NullMarked
package io.rvi.bench.load;

import org.jspecify.annotations.NullMarked;
