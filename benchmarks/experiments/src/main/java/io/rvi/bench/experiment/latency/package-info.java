/**
 * Measures latency and throughput with all replicas up, and compares them with the bare-socket
 * baseline. Start with {@code LatencyExperiment}, which plans the trials, and then read {@code
 * LatencyRun}.
 *
 * <p>Burst throughput is measured last, because writing its data back to disk would disturb the
 * latencies. Clients batch per partition, so the burst load keeps 256 appends in flight for each
 * producer and partition. The total is limited to 8,192 appends, and to half of {@code
 * pendingBytes}. With more than 256 appends in flight, the bursts can last longer than {@code
 * saturation}, because each burst must last at least nine times as long as an append waits in the
 * pipeline.
 *
 * <p>The load at {@code highRatePerSecond} has a short warm-up of its own, and runs in short slices
 * that alternate between the cells. If a design uses up the CPUs at that rate, the bundle is marked
 * as degraded only if a quota or the hypervisor withheld CPU time, or if other programs used more
 * than a quarter of it. On some virtual machines, fsyncs show up as steal time, so the steal time
 * of designs with fsync counts only if all designs use fsync.
 *
 * <p>With {@code roundTrip}, the load first runs without delay for a sixth of {@code duration}, to
 * measure the implementation's own latency. Claim C16 predicts the p99 from the distribution of the
 * link delays. To judge that claim, rvi compares the measured p99 with the predicted network time
 * plus the median latency without delay. {@code plan.json} gives only the network time.
 *
 * <p>After each round of a load, consumers have up to {@code request.deadline} to catch up. A
 * record that they still lack counts as infinitely slow, and a percentile that falls among such
 * records is shown as a lower bound. If consumers receive less than 95% of the offered rate, the
 * percentiles are withheld and a rate sweep counts the rate as missed. In {@code latency} and
 * {@code deployment}, the bundle is degraded if the consumers lack a record or fall below that 95%.
 */
@NullMarked
package io.rvi.bench.experiment.latency;

import org.jspecify.annotations.NullMarked;
