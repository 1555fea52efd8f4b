package io.rvi.bench.finding;

import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Who missed the rate of a saturated load. */
public enum MissedRate {
  /** The sender fell behind its schedule, and the cluster kept up with what was sent. */
  CLIENT("the client could not send that fast; the cluster's limit is unknown"),
  /** The appends were sent on schedule, but not acknowledged. */
  CLUSTER("the client sent on schedule, but the cluster did not keep up"),
  /** The sender fell behind, and many of the appends that it did send failed. */
  BOTH("the client could not send that fast, and the cluster did not keep up with what it sent");

  /** A sender that is this late is behind, however long the cluster takes. */
  private static final long BEHIND_NS = 1_000_000_000L;

  private final String words;

  MissedRate(String words) {
    this.words = words;
  }

  /** Says who missed the rate, in a clause. */
  public String words() {
    return words;
  }

  /** Judges a load that missed its rate. */
  public static MissedRate of(LoadFinding load) {
    Slices slices = load.slices();
    int turns = slices == null ? 1 : Math.max(1, slices.each().size());
    double turnNs = 1e9 * load.counts().total() / load.targetPerSecond() / turns;
    // Lateness explains a miss only if it is near the share of a turn that may be missed, and
    // longer than the cluster took. An overloaded cluster on the same CPUs delays the sender too.
    double allowed = 1 - LoadResult.SATURATED_BELOW;
    long serviceNs = Objects.requireNonNullElse(load.p99().serviceNs(), load.serviceP50Ns());
    boolean isBehind =
        load.latenessP99Ns()
            > Math.min((double) BEHIND_NS, Math.max(allowed * turnNs / 2, (double) serviceNs));
    if (!isBehind) {
      return CLUSTER;
    }
    long sent = load.counts().total() - load.counts().of(Outcome.OVERFLOWED);
    return sent - load.counts().of(Outcome.COMMITTED) > allowed * sent ? BOTH : CLIENT;
  }

  /** Returns the warning for the first of these loads that missed its rate, if any did. */
  public static Optional<Warning> warning(List<LoadFinding> loads) {
    return loads.stream()
        .filter(LoadFinding::saturated)
        .findFirst()
        .map(load -> new Warning(Mark.SATURATED, reason(load)));
  }

  private static String reason(LoadFinding load) {
    if (load.openLoopRefusal().isPresent()) {
      return String.format(
          Locale.ROOT,
          "the load stopped after %,d measured appends, because the backend refused further ones",
          load.counts().of(Outcome.COMMITTED));
    }
    return String.format(
        Locale.ROOT,
        "%.0f of %.0f appends/s were acknowledged: %s",
        load.achievedPerSecond(),
        load.targetPerSecond(),
        of(load).words);
  }
}
