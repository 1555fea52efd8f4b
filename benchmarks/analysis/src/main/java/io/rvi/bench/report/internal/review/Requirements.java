package io.rvi.bench.report.internal.review;

import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.document.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a reader asks.
 *
 * @param roundTripMs between the reader's nodes; 0 for the one that was measured
 * @param fsyncMs of the reader's disks; 0 for the one that was measured
 */
public record Requirements(
    Scenario scenario, double roundTripMs, double fsyncMs, Map<Need, Double> needs) {
  public Requirements {
    needs = Map.copyOf(needs);
  }

  /** To survive what a scenario is for: a lost zone, or else one crash. */
  public static Requirements usual(Scenario scenario, double roundTripMs) {
    Need need = scenario == Scenario.THREE_ZONES ? Need.ZONE : Need.CRASHES;
    return new Requirements(scenario, roundTripMs, 0, Map.of(need, 1.0));
  }

  double of(Need need) {
    return needs.getOrDefault(need, 0.0);
  }

  Setup setup() {
    int failures = (int) Math.max(1, Math.max(of(Need.CRASHES), of(Need.DISKS)));
    return new Setup(scenario, failures, roundTripMs, fsyncMs);
  }

  /** In sentences, for formats that have no controls. */
  String words() {
    List<String> hardware = new ArrayList<>();
    addIf(hardware, roundTripMs, "a round trip of " + Words.ms(roundTripMs));
    addIf(hardware, fsyncMs, "an fsync time of " + Words.ms(fsyncMs));
    List<String> failures = new ArrayList<>();
    addIf(failures, of(Need.ZONE), "the loss of a zone");
    addIf(failures, of(Need.CRASHES), Words.crashes((int) of(Need.CRASHES)));
    addIf(failures, of(Need.DISKS), Words.diskLosses((int) of(Need.DISKS)));
    addIf(
        failures,
        of(Need.POWER),
        Words.powerLoss(
            of(Need.POWER) == Need.ALL_NODES
                ? DurabilityEvent.ALL
                : DurabilityEvent.ACKER_WITH_LAGGARDS));
    List<String> duties = new ArrayList<>();
    addIf(duties, failures.size(), "survive " + Sentence.names(failures.stream()));
    addIf(duties, of(Need.STALL), "stall for at most " + Figures.plain(of(Need.STALL)) + " ms");
    addIf(duties, of(Need.P99), "keep its p99 within " + Figures.plain(of(Need.P99)) + " ms");
    String place =
        switch (scenario) {
          case ONE_SITE -> "on one site";
          case THREE_ZONES -> "in three zones";
          case DISTANT_SITES -> "on distant sites";
        };
    return ("The log runs " + place)
        + (hardware.isEmpty() ? "." : ", with " + Sentence.names(hardware.stream()) + ".")
        + (duties.isEmpty() ? "" : " It must " + Sentence.names(duties.stream()) + ".");
  }

  private static void addIf(List<String> phrases, double value, String phrase) {
    if (value > 0) {
      phrases.add(phrase);
    }
  }
}
