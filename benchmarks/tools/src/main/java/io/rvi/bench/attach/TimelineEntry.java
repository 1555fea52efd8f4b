package io.rvi.bench.attach;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.attach.Disturbance.Change;
import io.rvi.bench.attach.Disturbance.Course;
import io.rvi.bench.attach.Disturbance.Roles;
import io.rvi.bench.attach.Disturbance.Stall;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** One line of a timeline. The same text is printed during the run and in the report. */
record TimelineEntry(long atNs, String text) {
  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss.SXXX", Locale.ROOT);

  public static TimelineEntry begin(long atNs, boolean isWatch) {
    return new TimelineEntry(atNs, isWatch ? "the watch began" : "the fault command started");
  }

  public static TimelineEntry heal(long atNs) {
    return new TimelineEntry(atNs, "the heal command started");
  }

  /** Creates the entry for a change that the cluster reported. */
  public static TimelineEntry of(Change change) {
    Roles roles = change.roles();
    String leaders = Figures.count(change.leaders(), "leader", "leaders");
    return new TimelineEntry(
        change.atNs(),
        ConditionsText.join(
            brokers(change.left(), " left"),
            brokers(change.joined(), " joined"),
            roles == null
                ? "in-sync sets changed: " + change.inSyncSets()
                : ConditionsText.join(
                    brokers(
                        roles.fellBehind().stream()
                            .filter(id -> !change.left().contains(id))
                            .toList(),
                        " fell out of sync"),
                    brokers(roles.caughtUp(), " caught up")),
            change.leaders() == 0
                ? ""
                : roles == null || roles.formerLeaders().isEmpty()
                    ? leaders + " changed"
                    : leaders + " moved from " + brokers(roles.formerLeaders(), "")));
  }

  /** Creates the entry for a stall that the producers saw. */
  public static TimelineEntry of(Stall stall) {
    return new TimelineEntry(
        stall.endNs(),
        Figures.count(stall.partitions(), "partition", "partitions")
            + (" of broker " + stall.broker())
            + (stall.isOpen() ? " had not resumed after " : " resumed after ")
            + Figure.of(stall.lengthNs() / 1e6, "ms", 1).text()
            + (stall.isOwn() ? ", but rvi itself was paused" : ""));
  }

  static List<TimelineEntry> of(Disturbance found) {
    List<TimelineEntry> all =
        new ArrayList<>(List.of(begin(found.beginNs(), found.commands() == null)));
    found.changes().forEach(one -> all.add(of(one)));
    Course course = found.course();
    if (course != null) {
      course.stalls().forEach(one -> all.add(of(one)));
      if (course.healNs() != null) {
        all.add(heal(course.healNs()));
      }
    }
    all.sort(Comparator.comparingLong(TimelineEntry::atNs));
    return all;
  }

  /**
   * Returns a phrase such as {@code brokers 1 and 2 left}, or an empty string if there are no ids.
   */
  public static String brokers(Collection<Integer> ids, String predicate) {
    return ids.isEmpty()
        ? ""
        : (ids.size() == 1 ? "broker " : "brokers ")
            + Sentence.names(ids.stream().sorted().map(String::valueOf))
            + predicate;
  }

  public String clockTime(OffsetDateTime loadStart) {
    return CLOCK.format(loadStart.plusNanos(atNs));
  }
}
