package io.rvi.bench.bundle;

import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.SlowestTimes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The times of the open-loop operations that were scheduled to start within a time window, whatever
 * their outcome.
 */
public final class OperationTimes implements LoadTimes {
  private final Map<String, Long> byOutcome = new HashMap<>();
  private long ackedWithin;

  /** The response times in order of intended start. The other arrays are sorted by value. */
  private final long[] responsesNs;

  private final long[] committedNs;
  private final long[] serviceNs;
  private final long[] latenessNs;

  /** Supplies operations in file order. */
  public interface Source {
    /** Calls the consumer once per operation. */
    void forEach(Consumer<OperationLines.Line> each) throws IOException;
  }

  /**
   * Collects the operations whose intended start lies between {@code fromNs} (inclusive) and {@code
   * untilNs} (exclusive).
   */
  public OperationTimes(Source source, long fromNs, long untilNs) throws IOException {
    LongStream.Builder responses = LongStream.builder();
    LongStream.Builder service = LongStream.builder();
    LongStream.Builder lateness = LongStream.builder();
    source.forEach(
        line -> {
          boolean isCommitted = line.isCommitted();
          if (isCommitted && line.endedNs() >= fromNs && line.endedNs() < untilNs) {
            ackedWithin++;
          }
          if (line.intendedNs() >= fromNs && line.intendedNs() < untilNs) {
            byOutcome.merge(line.outcome(), 1L, Long::sum);
            lateness.add(line.sentNs() - line.intendedNs());
            responses.add(isCommitted ? line.endedNs() - line.intendedNs() : Long.MAX_VALUE);
            if (isCommitted) {
              service.add(line.endedNs() - line.sentNs());
            }
          }
        });
    responsesNs = responses.build().toArray();
    committedNs = Arrays.stream(responsesNs).filter(ns -> ns != Long.MAX_VALUE).sorted().toArray();
    serviceNs = service.build().sorted().toArray();
    latenessNs = lateness.build().sorted().toArray();
  }

  /** Reads the operations after the warm-up from a gzipped CSV file. */
  public static OperationTimes read(Path file, long warmUpNs) throws IOException {
    return read(file, warmUpNs, Long.MAX_VALUE);
  }

  /** Reads the operations of a time window from a gzipped CSV file. */
  public static OperationTimes read(Path file, long fromNs, long untilNs) throws IOException {
    return new OperationTimes(each -> OperationLines.read(file, each), fromNs, untilNs);
  }

  /**
   * The sorted acknowledgement times in a file, in nanoseconds since the start of the load.
   *
   * @throws IOException if the file cannot be read or a line is malformed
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

  @Override
  public long intended() {
    return responsesNs.length;
  }

  /** The number of acknowledgements that arrived in the window. */
  public long ackedWithin() {
    return ackedWithin;
  }

  /**
   * Returns the number of operations in the window that had the given outcome.
   *
   * @param outcome the outcome as it is spelled in the file
   */
  public long of(String outcome) {
    return byOutcome.getOrDefault(outcome, 0L);
  }

  @Override
  public long committed() {
    return committedNs.length;
  }

  @Override
  public long valueNs(double quantile) {
    return committedNs[(int) rank(quantile) - 1];
  }

  @Override
  public @Nullable Long serviceNs(double quantile) {
    return isAmongFailed(quantile) ? null : (Long) serviceNs[(int) rank(quantile) - 1];
  }

  @Override
  public SlowestTimes slowest() {
    return SlowestTimes.of(intended(), committedNs, serviceNs);
  }

  @Override
  public boolean isSteady() {
    return LoadResult.isSteady(responsesNs);
  }

  /** The window's summary, in the form that findings store. */
  public SlowFinding.Window window() {
    return new SlowFinding.Window(
        intended(), committedNs.length, ackedWithin, valueOrNull(0.50), valueOrNull(0.99));
  }

  private @Nullable Long valueOrNull(double quantile) {
    return isAmongFailed(quantile) ? null : (Long) valueNs(quantile);
  }

  @Override
  public long latenessNs(double quantile) {
    return latenessNs.length == 0 ? 0 : latenessNs[(int) rank(quantile) - 1];
  }

  @Override
  public boolean matches(Slices slices) {
    int from = 0;
    for (Slices.Slice stored : slices.each()) {
      long to = from + stored.operations();
      if (to < from
          || to > responsesNs.length
          || !SliceMarks.slice(Arrays.copyOfRange(responsesNs, from, (int) to)).equals(stored)) {
        return false;
      }
      from = (int) to;
    }
    return from == responsesNs.length;
  }
}
