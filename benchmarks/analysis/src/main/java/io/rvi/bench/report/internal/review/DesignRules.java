package io.rvi.bench.report.internal.review;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All judgements of one design.
 *
 * @param standing applies whatever is required
 */
record DesignRules(String name, Judgement standing, Map<Need, Rule> rules) {
  static DesignRules of(Evidence evidence, Candidate design) {
    FailureRules failures = new FailureRules(evidence, design);
    TimeRules times = new TimeRules(evidence, design);
    Map<Need, Rule> rules = new EnumMap<>(Need.class);
    rules.put(Need.ZONE, failures.zone());
    rules.put(Need.CRASHES, failures.crashes());
    rules.put(Need.DISKS, failures.diskLosses());
    rules.put(Need.POWER, failures.power());
    rules.put(Need.STALL, times.stall());
    rules.put(Need.P99, times.p99());
    return new DesignRules(design.name(), failures.standing(), rules);
  }

  List<Judgement> judge(Requirements wanted) {
    return Stream.concat(
            Stream.of(standing),
            rules.entrySet().stream().map(one -> one.getValue().at(wanted.of(one.getKey()))))
        .toList();
  }
}
