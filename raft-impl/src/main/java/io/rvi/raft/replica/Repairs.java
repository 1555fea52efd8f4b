package io.rvi.raft.replica;

import io.rvi.api.NodeId;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.NodeSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks a node's <i>repairs</i>: the voter changes, elections and deletions that it has not
 * finished. Overdue repairs appear in the node's status. Thread-safe.
 */
public final class Repairs {
  private static final Logger LOG = LoggerFactory.getLogger(Repairs.class);

  /**
   * A repair is overdue after this many {@code failureDetection} periods. That leaves time for an
   * election and a few retries.
   */
  private static final int OVERDUE_AFTER = 10;

  private static final int SHOWN_MAX = 5;

  private final NodeId node;
  private final long overdueNanos;
  private final Map<String, Pending> pending = new TreeMap<>();

  private record Pending(long sinceNanos, String obstacle, boolean overdue) {}

  /** Takes the time after which a repair is overdue from the node's {@code failureDetection}. */
  public Repairs(NodeSpec spec) {
    this.node = spec.id();
    this.overdueNanos =
        OVERDUE_AFTER * spec.settings().get(CommonSettings.FAILURE_DETECTION).toNanos();
  }

  /**
   * Records an attempt that did not finish the repair, and warns once when the repair becomes
   * overdue.
   */
  public void blocked(String repair, String obstacle, long nowNanos) {
    boolean warn;
    synchronized (this) {
      Pending before = pending.getOrDefault(repair, new Pending(nowNanos, obstacle, false));
      boolean overdue = nowNanos - before.sinceNanos() >= overdueNanos;
      pending.put(repair, new Pending(before.sinceNanos(), obstacle, overdue));
      warn = overdue && !before.overdue();
    }
    if (warn) {
      LOG.warn("{}: {} is overdue: {}", node, repair, obstacle);
    } else {
      LOG.debug("{}: {}: {}", node, repair, obstacle);
    }
  }

  /** Forgets a repair that made progress or is no longer this node's responsibility. */
  public synchronized void clear(String repair) {
    pending.remove(repair);
  }

  /** One line that names the overdue repairs; empty if there are none. */
  public synchronized String overdue() {
    List<String> all =
        pending.entrySet().stream()
            .filter(repair -> repair.getValue().overdue())
            .map(repair -> repair.getKey() + " is overdue: " + repair.getValue().obstacle())
            .toList();
    return summarize(all);
  }

  /**
   * Joins the given messages into one line for a node's status. Only the first few are shown, so
   * the line stays short even if many groups are affected.
   */
  public static String summarize(List<String> all) {
    String shown =
        all.stream().limit(SHOWN_MAX).collect(Collectors.joining("; ")).replace('\n', ' ');
    return all.size() > SHOWN_MAX ? shown + "; and " + (all.size() - SHOWN_MAX) + " more" : shown;
  }
}
