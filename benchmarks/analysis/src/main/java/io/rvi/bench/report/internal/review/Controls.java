package io.rvi.bench.report.internal.review;

import io.rvi.bench.report.internal.document.Form.Control;
import io.rvi.bench.report.internal.document.Form.Fieldset;
import io.rvi.bench.report.internal.document.Form.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The controls of a page, and the setups that they can select. A page holds a view for each, so it
 * offers a few round trips and fsync times, among them those that it was made for.
 */
record Controls(Library library, Requirements wanted) {
  private static final List<Double> MODELLED_TRIPS_MS = List.of(1.0, 2.0, 5.0, 10.0, 20.0, 50.0);
  private static final List<Double> MODELLED_FSYNCS_MS = List.of(1.0, 5.0);

  List<Setup> setups() {
    List<Setup> setups = new ArrayList<>();
    for (Scenario scenario : Scenario.values()) {
      for (int failures : counts().tailSet(1)) {
        for (double trip : roundTrips()) {
          fsyncs().forEach(fsync -> setups.add(new Setup(scenario, failures, trip, fsync)));
        }
      }
    }
    return setups;
  }

  List<Fieldset> fieldsets() {
    List<Option> scenarios =
        Stream.of(Scenario.values()).map(one -> new Option(one.label(), one.title())).toList();
    List<Option> counts =
        counts().stream()
            .map(one -> new Option(one.toString(), one == 0 ? "No" : one.toString()))
            .toList();
    return List.of(
        new Fieldset(
            "Deployment",
            List.of(
                new Control("scenario", "Scenario", wanted.scenario().label(), scenarios),
                times("round-trip", "Round trip", wanted.roundTripMs(), roundTrips()),
                times("fsync", "Fsync time", wanted.fsyncMs(), fsyncs()))),
        new Fieldset(
            "Must survive",
            List.of(
                need(Need.ZONE, "Zone loss", numbered("No", "Yes")),
                need(Need.CRASHES, "Crashes", counts),
                need(Need.DISKS, "Disk losses", counts),
                need(Need.POWER, "Power loss", numbered("No", "One node", "All nodes")))),
        new Fieldset(
            "At most",
            List.of(
                need(Need.P99, "p99 (ms)", List.of()), need(Need.STALL, "Stall (ms)", List.of()))));
  }

  private Control need(Need need, String label, List<Option> options) {
    boolean isEmpty = options.isEmpty() && wanted.of(need) == 0;
    return new Control(need.key(), label, isEmpty ? "" : Words.plain(wanted.of(need)), options);
  }

  private static List<Option> numbered(String... labels) {
    return IntStream.range(0, labels.length)
        .mapToObj(i -> new Option(Integer.toString(i), labels[i]))
        .toList();
  }

  private static Control times(String name, String label, double value, NavigableSet<Double> all) {
    return new Control(
        name,
        label,
        Words.plain(value),
        all.stream()
            .map(ms -> new Option(Words.plain(ms), ms == 0 ? "As measured" : Words.ms(ms)))
            .toList());
  }

  private NavigableSet<Integer> counts() {
    NavigableSet<Integer> counts = new TreeSet<>();
    IntStream.rangeClosed(0, Math.max(2, library.shortlist.failuresMax())).forEach(counts::add);
    Stream.of(Need.CRASHES, Need.DISKS).forEach(need -> counts.add((int) wanted.of(need)));
    return counts;
  }

  private NavigableSet<Double> roundTrips() {
    NavigableSet<Double> trips = options(wanted.roundTripMs(), MODELLED_TRIPS_MS);
    library.networks.stream()
        .filter(one -> one.kind() != Network.Kind.ZONES && !one.fits(Scenario.ONE_SITE, 0))
        .forEach(one -> trips.add(one.nominalMs()));
    return trips;
  }

  private NavigableSet<Double> fsyncs() {
    return options(wanted.fsyncMs(), MODELLED_FSYNCS_MS);
  }

  private NavigableSet<Double> options(double asked, List<Double> modelled) {
    NavigableSet<Double> all = new TreeSet<>(List.of(0.0, asked));
    all.addAll(library.estimates.isAvailable() ? modelled : List.of());
    return all;
  }
}
