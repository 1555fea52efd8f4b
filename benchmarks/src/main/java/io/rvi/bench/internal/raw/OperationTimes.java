package io.rvi.bench.internal.raw;

import io.rvi.bench.experiment.SlowFinding;
import io.rvi.bench.load.LoadResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The measured part of an open loop as its raw file has it, reduced to what percentiles need. It is
 * computed here from the file alone, not by the code that measured.
 */
public final class OperationTimes {
  /** Operations that were meant to start in the measured part, whatever became of them. */
  private final long intended;

  /** Response times of those that were committed, ascending. */
  private final long[] committedNs;

  /** Acknowledgements that came in the measured part. */
  private final long ackedWithin;

  /** Operations that were meant to start in the measured part, by outcome as the file has it. */
  private final Map<String, Long> byOutcome;

  /** How late the sender was, of every one, ascending. */
  private final long[] latenessNs;

  /** Service times of the committed operations, ascending. */
  private final long[] serviceNs;

  /** Response times in order of intended start; a failure counts as infinite. */
  private final long[] responsesNs;

  private OperationTimes(Collected collected) {
    this.serviceNs = collected.service.build().sorted().toArray();
    this.responsesNs = collected.responses.build().toArray();
    this.intended = collected.intended;
    this.committedNs =
        Arrays.stream(responsesNs).filter(ns -> ns != Long.MAX_VALUE).sorted().toArray();
    this.ackedWithin = collected.ackedWithin;
    this.byOutcome = Map.copyOf(collected.byOutcome);
    this.latenessNs = collected.lateness.build().sorted().toArray();
  }

  /**
   * Reads a file of operations.
   *
   * @param file gzipped CSV
   * @param warmUpNs operations that were meant to start before this do not count
   * @throws IOException when it cannot be read or a line is of another form
   */
  public static OperationTimes read(Path file, long warmUpNs) throws IOException {
    return read(file, warmUpNs, Long.MAX_VALUE);
  }

  /**
   * Reads a part of a file of operations.
   *
   * @param file gzipped CSV
   * @param fromNs operations that were meant to start before this do not count
   * @param untilNs nor those that were meant to start then or later
   * @throws IOException when it cannot be read or a line is of another form
   */
  public static OperationTimes read(Path file, long fromNs, long untilNs) throws IOException {
    Collected collected = new Collected();
    OperationLines.read(file, line -> collected.add(line, fromNs, untilNs));
    return new OperationTimes(collected);
  }

  /** The same for lines that were already read. */
  public static OperationTimes of(List<OperationLines.Line> lines, long fromNs, long untilNs) {
    Collected collected = new Collected();
    lines.forEach(line -> collected.add(line, fromNs, untilNs));
    return new OperationTimes(collected);
  }

  /**
   * When operations of a file were acknowledged, ascending, nanoseconds after the load's begin.
   *
   * @param file gzipped CSV
   * @throws IOException when it cannot be read or a line is of another form
   */
  public static long[] acksNs(Path file) throws IOException {
    LongStream.Builder acks = LongStream.builder();
    OperationLines.read(
        file,
        line -> {
          if (line.isCommitted()) {
            acks.add(line.endedNs());
          }
        });
    return acks.build().sorted().toArray();
  }

  private static final class Collected {
    private long intended;
    private long ackedWithin;
    private final Map<String, Long> byOutcome = new HashMap<>();
    private final LongStream.Builder responses = LongStream.builder();
    private final LongStream.Builder service = LongStream.builder();
    private final LongStream.Builder lateness = LongStream.builder();

    void add(OperationLines.Line line, long fromNs, long untilNs) {
      if (line.isCommitted() && line.endedNs() >= fromNs && line.endedNs() < untilNs) {
        ackedWithin++;
      }
      if (line.intendedNs() < fromNs || line.intendedNs() >= untilNs) {
        return;
      }
      intended++;
      byOutcome.merge(line.outcome(), 1L, Long::sum);
      lateness.add(line.sentNs() - line.intendedNs());
      responses.add(line.isCommitted() ? line.endedNs() - line.intendedNs() : Long.MAX_VALUE);
      if (line.isCommitted()) {
        service.add(line.endedNs() - line.sentNs());
      }
    }
  }

  /** Operations that were meant to start in the measured part. */
  public long intended() {
    return intended;
  }

  /** Acknowledgements that came in the measured part. */
  public long ackedWithin() {
    return ackedWithin;
  }

  /**
   * Operations of the measured part with an outcome.
   *
   * @param outcome as the file has it
   */
  public long of(String outcome) {
    return byOutcome.getOrDefault(outcome, 0L);
  }

  /** Whether so many operations failed that the quantile lies among them. */
  public boolean isAmongFailed(double quantile) {
    return rank(quantile) > committedNs.length;
  }

  /** The response time at a quantile, by nearest rank over every intended operation. */
  public long valueNs(double quantile) {
    return committedNs[(int) rank(quantile) - 1];
  }

  /** The same quantile without each operation's lateness; null if it lies among failures. */
  public @Nullable Long serviceNs(double quantile) {
    return isAmongFailed(quantile) ? null : (Long) serviceNs[(int) rank(quantile) - 1];
  }

  /** Whether the response times do not drift. */
  public boolean isSteady() {
    return LoadResult.isSteady(responsesNs);
  }

  /** All of it, as findings have it. */
  public SlowFinding.Window window() {
    return new SlowFinding.Window(
        intended, committedNs.length, ackedWithin, valueOrNull(0.50), valueOrNull(0.99));
  }

  private @Nullable Long valueOrNull(double quantile) {
    return isAmongFailed(quantile) ? null : (Long) valueNs(quantile);
  }

  /** The sender's lateness at a quantile, by nearest rank; 0 without operations. */
  public long latenessNs(double quantile) {
    return latenessNs.length == 0 ? 0 : latenessNs[(int) rank(quantile) - 1];
  }

  private long rank(double quantile) {
    return Math.max(1, (long) Math.ceil(quantile * intended));
  }
}
