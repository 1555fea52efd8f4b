package io.rvi.bench.internal.experiments.durability.analysis;

import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.spi.ReplicationProtocol;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Concludes what one node's power loss took, and when writes resumed. Each conclusion compares
 * designs that differ in one thing, so that it can name that thing as the cause.
 */
record OnePowerLossAnswer(ReportData data, Outline outline) {
  void add() {
    List<EventOutcome> all =
        EventOutcome.of(data).stream()
            .filter(one -> one.event() == DurabilityEvent.ACKER_WITH_LAGGARDS)
            .sorted(Comparator.comparing(EventOutcome::row, ReportData.PREFERRED))
            .toList();
    // A loss must not hide behind a replica count that had none.
    Stream.concat(all.stream().filter(EventOutcome::hasLost), all.stream())
        .findFirst()
        .ifPresent(first -> conclude(those(all, first::isSameScenario)));
  }

  private void conclude(List<EventOutcome> all) {
    List<EventOutcome> losers = those(all, EventOutcome::hasLost);
    List<EventOutcome> keepers = those(all, OnePowerLossAnswer::hasKept);
    if (those(losers, one -> keepers.stream().anyMatch(other -> hasSameFlush(one, other)))
        .isEmpty()) {
      conclude(losers, keepers, EventOutcome.flushCause(all));
      return;
    }
    for (ReplicationProtocol protocol :
        List.of(
            ReplicationProtocol.MAJORITY,
            ReplicationProtocol.IN_SYNC_SET,
            ReplicationProtocol.UNDECLARED)) {
      List<EventOutcome> own = those(losers, one -> protocol(one) == protocol);
      if (!own.isEmpty()) {
        compare(
            own, those(keepers, other -> own.stream().allMatch(one -> hasSameFlush(one, other))));
      }
    }
  }

  /** The losers share a protocol, and the keepers their flush class. */
  private void compare(List<EventOutcome> losers, List<EventOutcome> keepers) {
    ReplicationProtocol protocol = protocol(losers.get(0));
    List<EventOutcome> alike = those(keepers, one -> protocol(one) == protocol);
    List<EventOutcome> twins =
        those(
            alike, other -> losers.stream().allMatch(one -> one.minInSync() == other.minInSync()));
    if (protocol != ReplicationProtocol.UNDECLARED && !twins.isEmpty()) {
      conclude(losers, twins, Cause.IMPLEMENTATION);
    } else if (keepers.isEmpty() || !alike.isEmpty()) {
      conclude(losers, keepers, Cause.NONE);
    } else {
      // Theory expects only a majority to forget what one of its members has forgotten.
      conclude(
          losers,
          keepers,
          protocol == ReplicationProtocol.MAJORITY ? Cause.PROTOCOL : Cause.UNKNOWN);
    }
  }

  private void conclude(List<EventOutcome> losers, List<EventOutcome> keepers, Cause cause) {
    List<EventOutcome> both = Stream.concat(losers.stream(), keepers.stream()).toList();
    if (both.isEmpty()) {
      return;
    }
    Sentence claim =
        Sentence.of(losers.isEmpty() ? "" : names(losers) + " lost acknowledged records");
    if (!keepers.isEmpty()) {
      claim.separate(", whereas ").say(names(keepers) + " lost none");
    }
    Sentence evidence = new Sentence();
    both.forEach(one -> evidence.separate("; ").say(name(one) + " ").append(evidence(one)));
    outline.conclude(
        Topic.POWER_LOSS,
        cause,
        claim.between("When " + both.get(0).scenario() + ", ", ""),
        evidence.between(": ", ""));
  }

  /**
   * Trials show that a design keeps its records only if the log could be read afterwards and,
   * without fsync, the victim lost some.
   */
  private static boolean hasKept(EventOutcome one) {
    return !one.hasLost()
        && one.count("served") == one.count("trials")
        && (!one.row().flush().equals("none") || one.count("erasing") > 0);
  }

  private static Sentence evidence(EventOutcome one) {
    Sentence words = Sentence.of("lost ");
    show(words, one, "lost", " of ");
    show(words, one, "acked", " in ");
    if (one.hasLost()) {
      show(words, one, "losing", " of ");
    }
    show(words, one, "trials", one.count("trials") == 1 ? " trial" : " trials");
    return words.append(resumption(one).between(", and ", ""));
  }

  private static void show(Sentence words, EventOutcome one, String metric, String after) {
    one.figure(metric).ifPresent(figure -> words.show(figure, figure.bareText()).say(after));
  }

  /** Empty for a bundle that does not say when writes resumed. */
  private static Sentence resumption(EventOutcome one) {
    if (one.figure("resumed.with-intact").isEmpty()) {
      return new Sentence();
    }
    int trials = one.count("trials");
    int early = one.count("resumed.without-intact");
    int late = one.count("resumed.with-intact");
    if (early + late == 0) {
      return Sentence.of("did not resume writes");
    }
    Sentence time = new Sentence();
    one.figure("resumed.after-restart.p50").ifPresent(time::show);
    if (early == trials) {
      return time.between("resumed writes without the old leader, ", " after the restart");
    }
    if (late == trials) {
      return time.between("resumed writes only with the old leader, ", " after its restart");
    }
    Sentence words = Sentence.of("resumed writes without the old leader in ");
    show(words, one, "resumed.without-intact", " and only with it in ");
    show(words, one, "resumed.with-intact", "");
    return words;
  }

  private String names(List<EventOutcome> outcomes) {
    return Sentence.names(outcomes.stream().map(this::name));
  }

  private String name(EventOutcome one) {
    return data.name(one.row()) + " " + ConditionsText.withFlush(one.row());
  }

  private ReplicationProtocol protocol(EventOutcome one) {
    return data.protocol(one.row().backend());
  }

  private static boolean hasSameFlush(EventOutcome one, EventOutcome other) {
    return one.row().flush().equals(other.row().flush());
  }

  private static List<EventOutcome> those(List<EventOutcome> all, Predicate<EventOutcome> which) {
    return all.stream().filter(which).toList();
  }
}
