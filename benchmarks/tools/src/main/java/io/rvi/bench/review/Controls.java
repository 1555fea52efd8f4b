package io.rvi.bench.review;

import io.rvi.bench.figure.Digits;
import io.rvi.bench.model.Survival;
import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.render.Form.Control;
import io.rvi.bench.render.Form.Fieldset;
import io.rvi.bench.render.Form.Option;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The input controls of the HTML page. The page holds a precomputed answer for every combination,
 * so each control offers only a few values. The offered values include those of the requirements
 * for which the page was generated.
 */
@SuppressWarnings("EnumOrdinal") // Published URLs use the ordinals of ZoneLoss and PowerLoss.
record Controls(Requirements wanted) {
  /**
   * Returns every combination of failures that the controls offer, keyed by the string that {@code
   * review.js} uses to look it up.
   */
  Map<String, Survival> failures() {
    Map<String, Survival> all = new LinkedHashMap<>();
    for (int zones : zones()) {
      for (ZoneLoss zone : zones == 1 ? List.of(ZoneLoss.NONE) : List.of(ZoneLoss.values())) {
        for (int crashes : counts(wanted.survival().crashes())) {
          for (int disks : counts(wanted.survival().disks())) {
            for (PowerLoss power : PowerLoss.values()) {
              all.put(
                  Stream.of(zones, zone.ordinal(), crashes, disks, power.ordinal())
                      .map(String::valueOf)
                      .collect(Collectors.joining("/")),
                  new Survival(crashes, disks, zones, zone, power));
            }
          }
        }
      }
    }
    return all;
  }

  /**
   * Returns the requirements for every combination of round-trip time and fsync time, in the order
   * of the controls' options.
   */
  List<Requirements> hardware(Survival survival) {
    return roundTrips().stream()
        .flatMap(
            trip ->
                fsyncs().stream()
                    .map(
                        fsync ->
                            new Requirements(
                                survival,
                                trip,
                                fsync,
                                0,
                                0,
                                wanted.load(),
                                wanted.farRoundTripMs(),
                                wanted.candidates())))
        .toList();
  }

  List<Fieldset> fieldsets() {
    Survival survival = wanted.survival();
    return List.of(
        new Fieldset(
            "Must survive",
            List.of(
                count("crashes", "Crashes", survival.crashes(), counts(survival.crashes())),
                count("disks", "Disk losses", survival.disks(), counts(survival.disks())),
                choice("zone", "Zone loss", survival.zoneLoss(), "No", "Yes", "Zone + 1"),
                choice(
                    "power", "Power loss", survival.powerLoss(), "No", "One node", "All nodes"))),
        new Fieldset(
            "Deployment",
            List.of(
                count("zones", "Zones", survival.zones(), zones()),
                time(
                    "round-trip",
                    wanted.farRoundTripMs() == 0
                        ? "Round trip"
                        : "Round trip (far site " + Words.ms(wanted.farRoundTripMs()) + ")",
                    wanted.roundTripMs(),
                    roundTrips()),
                time("fsync", "Fsync time", wanted.fsyncMs(), fsyncs()))),
        new Fieldset(
            "At most",
            List.of(
                limit("p99", "p99 (ms)", wanted.p99Ms()),
                limit("stall", "Stall (ms)", wanted.stallMs()))));
  }

  private static Control count(String name, String label, int value, Set<Integer> all) {
    return new Control(
        name,
        label,
        Integer.toString(value),
        all.stream().map(one -> new Option(one.toString(), one.toString())).toList());
  }

  private static Control choice(String name, String label, Enum<?> value, String... labels) {
    return new Control(
        name,
        label,
        Integer.toString(value.ordinal()),
        IntStream.range(0, labels.length)
            .mapToObj(i -> new Option(Integer.toString(i), labels[i]))
            .toList());
  }

  private static Control time(String name, String label, double value, Set<Double> all) {
    return new Control(
        name,
        label,
        Digits.plain(value),
        all.stream()
            .map(ms -> new Option(Digits.plain(ms), ms == 0 ? "As measured" : Words.ms(ms)))
            .toList());
  }

  private static Control limit(String name, String label, double ms) {
    return new Control(name, label, ms == 0 ? "" : Digits.plain(ms), List.of());
  }

  private static Set<Integer> counts(int asked) {
    return new TreeSet<>(List.of(0, 1, 2, asked));
  }

  private Set<Integer> zones() {
    return new TreeSet<>(List.of(1, 2, 3, wanted.survival().zones()));
  }

  private Set<Double> roundTrips() {
    return new TreeSet<>(List.of(0.0, 0.5, 1.0, 2.0, 5.0, 10.0, 20.0, 50.0, wanted.roundTripMs()));
  }

  private Set<Double> fsyncs() {
    return new TreeSet<>(List.of(0.0, 1.0, 2.0, 5.0, wanted.fsyncMs()));
  }
}
