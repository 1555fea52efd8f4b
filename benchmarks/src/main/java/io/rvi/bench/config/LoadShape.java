package io.rvi.bench.config;

import io.rvi.bench.lab.link.Delay;
import java.time.Duration;
import java.util.Optional;

/**
 * What every cell bears.
 *
 * @param recordBytes payload bytes of each record
 * @param ratePerSecond intended appends a second, open loop
 * @param arrivals in which rhythm they start: {@code constant}, {@code poisson} or {@code bursts}
 * @param warmup how long load runs before anything counts
 * @param warmupMax how long it may go on uncounted until it is steady; zero for the warm-up alone
 * @param duration how long it counts
 * @param saturation pipelined load at full speed; zero for none
 * @param linkDelay of every link between nodes, each way, as {@link Delay#parse} reads it; empty
 *     for links as they are
 * @param crashes whether replicas are killed and restarted afterwards
 * @param resumeMax how long prompt survivors must fail to commit before writes count as stopped
 */
public record LoadShape(
    int recordBytes,
    int ratePerSecond,
    String arrivals,
    Duration warmup,
    Duration warmupMax,
    Duration duration,
    Duration saturation,
    Optional<String> linkDelay,
    boolean crashes,
    Duration resumeMax) {}
