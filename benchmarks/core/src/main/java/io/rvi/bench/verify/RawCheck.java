package io.rvi.bench.verify;

import io.rvi.bench.analysis.Audits;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.IntervalTimes;
import io.rvi.bench.bundle.LoadTimes;
import io.rvi.bench.bundle.OperationTimes;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.bundle.Timeline;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.JvmPauses;
import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.history.Checker;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Rules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Checks stored findings against a bundle's raw files, and collects the mismatches. It provides the
 * checks that experiments share.
 */
public final class RawCheck {
  private final RunData run;
  private final List<String> complaints;
  private final UnaryOperator<String> place;

  /** Checks one file. */
  public interface FileCheck {
    /** Returns what is wrong with the file, if anything. */
    List<String> complaints(Path file) throws IOException;
  }

  /** Creates a check for a run. The run must have a bundle directory. */
  public RawCheck(RunData run) {
    this(run, new ArrayList<>(), UnaryOperator.identity());
  }

  private RawCheck(RunData run, List<String> complaints, UnaryOperator<String> place) {
    this.run = run;
    this.complaints = complaints;
    this.place = place;
  }

  /**
   * Returns a check for a run that is nested in this one, such as a JMH trial with its own plan and
   * findings. {@code ownPlace} maps the path that a file would have in a standalone run to its path
   * in this bundle.
   */
  public RawCheck ofPart(RunData part, UnaryOperator<String> ownPlace) {
    return new RawCheck(part, complaints, ownPlace);
  }

  /** The directory of one repetition's raw files, with a trailing slash. */
  public static String directory(String step, int fork) {
    return "raw/" + RunData.place(step, fork);
  }

  /** A regular expression for the paths of a step's raw files whose names match {@code name}. */
  public static String files(String step, String name) {
    return "raw/" + Pattern.quote(step) + "/f\\d+/" + name;
  }

  /** Returns the complaint if the condition is false, and otherwise an empty list. */
  public static List<String> expect(boolean condition, String complaint) {
    return condition ? List.of() : List.of(complaint);
  }

  /** Returns a complaint if the recounted number of lost records differs from the stored number. */
  public static List<String> lost(long again, long stored) {
    return expect(again == stored, again + " records lost, not " + stored);
  }

  /** The complaints so far, each naming its file. */
  public List<String> complaints() {
    return List.copyOf(complaints);
  }

  /** Records a complaint about a path of the bundle. */
  public void complain(String path, String complaint) {
    complaints.add(place.apply(path) + ": " + complaint);
  }

  /** Runs a check on a file. If the file cannot be read, that is recorded as a complaint too. */
  public void file(String path, FileCheck check) {
    try {
      check.complaints(run.path(place.apply(path))).forEach(complaint -> complain(path, complaint));
    } catch (IOException e) {
      complain(path, "cannot be read: " + e.getMessage());
    }
  }

  /**
   * Runs the checker on the history at {@code path}, and compares its verdict with the stored
   * audit.
   */
  public void audit(String path, AckAudit stored) {
    String complaint = "the checker's verdict on it is not that of the findings";
    file(path, file -> expect(isSame(AckAudit.of(Checker.check(file)), stored), complaint));
    AckAudit.LastFault fault = stored.lastFault();
    if (fault != null) {
      String other =
          "does not have " + fault.ackedBefore() + " acknowledgements before the last fault";
      file(
          path,
          file -> expect(Audits.ackedBefore(file, fault.atNs()) == fault.ackedBefore(), other));
    }
  }

  private static boolean isSame(AckAudit again, AckAudit stored) {
    return again.acked() == stored.acked()
        && again.lost() == stored.lost()
        && again.unavailable() == stored.unavailable()
        && again.unknownFound() == stored.unknownFound()
        && again.violations().equals(stored.violations());
  }

  /**
   * Checks a load's percentiles, slowest times, slices, drift and lateness against its operations,
   * and returns a complaint about the first mismatch.
   */
  public List<String> load(LoadTimes times, LoadFinding load) {
    List<Percentile> percentiles = List.of(load.p50(), load.p99(), load.p999());
    for (Percentile one : percentiles) {
      boolean isAmongFailed = times.isAmongFailed(one.quantile());
      if (one.samples() != times.intended()
          || one.atLeast() != isAmongFailed
          || (!isAmongFailed && one.valueNs() != times.valueNs(one.quantile()))) {
        return List.of("quantile " + one.quantile() + " of the findings is not this");
      }
    }
    if (load.slowest() != null && !load.slowest().equals(times.slowest().stored())) {
      return List.of("the slowest times in the findings do not match");
    }
    if (load.slices() != null && !times.matches(load.slices())) {
      return List.of("the slices in the findings do not match");
    }
    if (Rules.of(run.plan()).marksFigures() && load.unsteady() == times.isSteady()) {
      return List.of("the drift recorded in the findings does not match");
    }
    return expect(
        latenessMatches(times, load, percentiles),
        "the sender's lateness of the findings is not this");
  }

  /**
   * Checks a load's operations and JVM pauses. {@code name} is the path of their files, without the
   * extension.
   */
  public void load(String name, LoadFinding load, long warmUpNs) {
    file(name + ".csv.gz", file -> load(OperationTimes.read(file, warmUpNs), load));
    pauses(name + ".", load);
  }

  /**
   * Checks a long load against its interval log and its timeline. {@code name} is the path of these
   * files, without the extension.
   */
  public void longLoad(String name, LoadFinding load) {
    String path = name + IntervalTimes.EXTENSION;
    file(path, file -> counted(IntervalTimes.appends(file), load));
    checkEndToEnd(path, load, received -> file -> counted(IntervalTimes.receipts(file), received));
    LoadConditions conditions = load.conditions();
    file(
        name + Timeline.EXTENSION,
        file -> {
          Timeline timeline = timeline(file);
          return expect(
              conditions == null
                  || conditions.jvms().stream()
                      .filter(jvm -> !jvm.process().equals(JvmPauses.HARNESS))
                      .allMatch(jvm -> jvm.equals(timeline.pauses(jvm.process()))),
              "the pauses in the findings do not match");
        });
  }

  private List<String> counted(IntervalTimes times, LoadFinding load) {
    return times.counts().equals(load.counts())
        ? load(times, load)
        : List.of("the outcomes in the findings do not match");
  }

  private static Timeline timeline(Path file) throws IOException {
    try {
      return RunFiles.read(Files.readString(file), Timeline.class);
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Checks a load's end-to-end figures, ignoring the operations in the first {@code warmUpNs}
   * nanoseconds.
   */
  public void endToEnd(String name, LoadFinding load, long warmUpNs) {
    endToEnd(
        name, load, received -> file -> receipts(OperationTimes.read(file, warmUpNs), received));
  }

  /**
   * Checks a load's end-to-end figures, which must exist if and only if the plan has consumers.
   *
   * @param name the path of the load's operations without its extension
   * @param ofTimes checks the end-to-end figures against their file, as for any other load
   */
  public void endToEnd(String name, LoadFinding load, Function<LoadFinding, FileCheck> ofTimes) {
    checkEndToEnd(name + Layouts.END_TO_END_FILE, load, ofTimes);
  }

  private void checkEndToEnd(
      String path, LoadFinding load, Function<LoadFinding, FileCheck> ofTimes) {
    LoadFinding received = load.endToEnd();
    if ((received != null) != (Layouts.of(run.plan().loadSpec()).consumers() > 0)) {
      complain(path, "the consumers of " + RunFiles.PLAN + " do not match the findings");
    } else if (received != null && received.counts().total() != load.counts().total()) {
      complain(path, "does not account for every append");
    } else if (received != null) {
      file(path, ofTimes.apply(received));
    }
  }

  private boolean latenessMatches(LoadTimes times, LoadFinding load, List<Percentile> all) {
    long lateNs = times.latenessNs(0.99);
    if (Rules.of(run.plan()).marksFigures()) {
      return lateNs == load.latenessP99Ns()
          && load.senderLate() == all.stream().anyMatch(Percentile::senderLate)
          && all.stream()
              .allMatch(one -> Objects.equals(one.serviceNs(), times.serviceNs(one.quantile())));
    }
    // Findings without conditions were written before this lateness rule existed, so they are not
    // checked against it.
    boolean isLate = lateNs > LoadResult.LATE_ABOVE * load.p50().valueNs();
    return load.conditions() == null
        || (lateNs == load.latenessP99Ns() && isLate == load.senderLate());
  }

  /** Checks a load's JVM pauses against the logs whose paths start with the prefix. */
  public void pauses(String prefix, LoadFinding load) {
    LoadConditions conditions = load.conditions();
    for (JvmPauses jvm : conditions == null ? List.<JvmPauses>of() : conditions.jvms()) {
      // Skip the harness's JVM, because it reports only totals and has no GC log.
      if (!jvm.process().equals(JvmPauses.HARNESS)) {
        file(prefix + jvm.process() + ".gc.log", file -> pauses(file, jvm));
      }
    }
  }

  private static List<String> pauses(Path log, JvmPauses stored) throws IOException {
    String text = Files.readString(log, StandardCharsets.ISO_8859_1);
    return expect(
        JvmPauses.of(stored.process(), text).equals(stored),
        "pauses of the findings are not these");
  }

  private List<String> receipts(LoadTimes times, LoadFinding received) {
    return times.committed() == received.counts().of(Outcome.COMMITTED)
        ? load(times, received)
        : List.of("the number of records received is not that of the findings");
  }
}
