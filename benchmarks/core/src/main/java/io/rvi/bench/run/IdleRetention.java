package io.rvi.bench.run;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.history.RetentionPolicy;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.run.PlannedLoad.Phase;
import io.rvi.bench.run.RetainedLog.Delay;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Warns of a retention that may delete nothing during a run, which then measures a backend without
 * the work of deleting. It is an estimate, because warm-ups and bursts depend on the machine.
 */
public final class IdleRetention {
  /** The share of all delays from which one is worth naming. */
  private static final double NAMED_SHARE = 0.1;

  private final RetainedLog log;
  private final double seconds;

  /** The mean rate. It is infinite for a load at full speed, of which only the length is known. */
  private final double ratePerSecond;

  private IdleRetention(RetainedLog log) {
    this.log = log;
    PlannedLoad load = log.load();
    if (load.phases().isEmpty()) {
      seconds = load.unpaced().coldSeconds() + load.unpaced().warmSeconds();
      ratePerSecond = Double.POSITIVE_INFINITY;
    } else {
      seconds = load.phases().stream().mapToDouble(Phase::seconds).sum();
      ratePerSecond =
          load.phases().stream().mapToDouble(one -> one.ratePerSecond() * one.seconds()).sum()
              / seconds;
    }
  }

  /** Returns warnings about the backends that have a retention, but may delete in no load. */
  public static List<String> warnings(List<RetainedLog> logs) {
    List<IdleRetention> limited =
        logs.stream()
            .filter(log -> log.policy().filter(policy -> !policy.keepsAll()).isPresent())
            .map(IdleRetention::new)
            .filter(one -> one.seconds > 0)
            .toList();
    List<String> warnings = new ArrayList<>();
    List<IdleRetention> withinLimits = new ArrayList<>();
    for (List<IdleRetention> own : Groups.by(limited, IdleRetention::backend)) {
      IdleRetention closest =
          Collections.min(
              own, Comparator.comparingDouble(one -> one.firstDeletion() / one.seconds));
      if (own.stream().allMatch(one -> one.limitSeconds() >= one.seconds)) {
        withinLimits.add(closest);
      } else if (closest.firstDeletion() >= closest.seconds) {
        warnings.add(closest.delayed());
      }
    }
    for (List<IdleRetention> alike : Groups.by(withinLimits, IdleRetention::limits)) {
      warnings.add(
          Sentence.names(alike.stream().map(IdleRetention::backend).sorted())
              + (" may delete nothing, because the load stays within " + alike.get(0).limits())
              + "; to measure retention, lower the limit or lengthen the load");
    }
    return warnings;
  }

  private String backend() {
    return log.load().backend();
  }

  private double limitSeconds() {
    return log.limitSeconds(ratePerSecond);
  }

  private double delaySeconds() {
    return log.delays(ratePerSecond).stream().mapToDouble(Delay::seconds).sum();
  }

  private double firstDeletion() {
    return limitSeconds() + delaySeconds();
  }

  private String limits() {
    RetentionPolicy policy = log.policy().orElseThrow();
    return Sentence.names(
        Stream.of(
                policy.bytes() > 0 ? RetentionPolicy.BYTES_KEY : "",
                policy.ageMs() > 0 ? RetentionPolicy.AGE_KEY : "")
            .filter(key -> !key.isEmpty()));
  }

  private String delayed() {
    List<Delay> named =
        log.delays(ratePerSecond).stream()
            .filter(one -> one.seconds() >= NAMED_SHARE * delaySeconds())
            .toList();
    return "%s may delete nothing in a load of about %s, despite %s: it %s; lower %s"
        .formatted(
            backend(),
            RetainedLog.inSeconds(seconds),
            limits(),
            Sentence.names(named.stream().map(Delay::cause)),
            Sentence.names(named.stream().map(Delay::key)));
  }
}
