package io.rvi.bench.experiment.outage;

import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.plan.OutageEvent;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** One repetition of a cell's sweep, as stored in the bundle. */
public record SweepFinding(String cell, int fork, long seed, long pauseMs, List<Level> levels) {
  /** The role of the node that is paused or killed. */
  public enum Role {
    LEADER(OutageEvent.LEADER_KILL),
    FOLLOWER(OutageEvent.FOLLOWER_KILL);

    public final OutageEvent kill;

    Role(OutageEvent kill) {
      this.kill = kill;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The results at one detection time, which is measured on its own cluster.
   *
   * @param audit the check of the history, or null if the load did not end
   * @param failure why some pauses or kills are missing, or null if all were done
   */
  public record Level(
      long detectionMs,
      List<Pause> pauses,
      List<OutageFinding.Trial> kills,
      @Nullable AckAudit audit,
      @Nullable String failure) {}

  /**
   * One pause of a healthy node. Times count from the start of the load.
   *
   * @param phaseNs the seeded random wait before the pause
   * @param watchedNs when the observation ended
   * @param stallNs the longest gap between acknowledgements during the observation
   * @param failover whether a new epoch began
   * @param eviction whether the paused node left the in-sync set while another node was the leader
   */
  public record Pause(
      Role role,
      String victim,
      long phaseNs,
      long pausedNs,
      long resumedNs,
      long watchedNs,
      long stallNs,
      boolean failover,
      boolean eviction) {
    public boolean isFalseAlarm() {
      return failover || eviction;
    }
  }

  /** Returns the name prefix of the raw files for one detection time. */
  public static String files(long detectionMs) {
    return DetectionAnalysis.NAME + "." + detectionMs + "ms";
  }
}
