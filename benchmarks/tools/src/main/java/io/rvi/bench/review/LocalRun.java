package io.rvi.bench.review;

import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.config.ShellWords;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Sentence;
import io.rvi.spi.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The command that measures a review's designs on one machine, with the reader's conditions. */
final class LocalRun {
  private final Candidates candidates;
  private final List<String> words = new ArrayList<>(List.of("./rvi", "jmh"));

  private LocalRun(Candidates candidates) {
    this.candidates = candidates;
  }

  /** Returns the advice, which is empty if no local run can have the reader's conditions. */
  static Sentence advice(Requirements wanted, List<Sizing> designs) {
    if (designs.isEmpty()
        || wanted.farRoundTripMs() > 0
        || designs.stream().anyMatch(one -> one.replicas() > Advice.REPLICAS_MAX)) {
      return new Sentence();
    }
    if (wanted.isZoned() && wanted.roundTripMs() == 0) {
      // A review of several zones rejects a run over plain loopback.
      return Sentence.of(
          "To simulate this on one machine, give the round trip between your zones, with"
              + " --round-trip or the key roundTrip.");
    }
    LocalRun run = new LocalRun(wanted.candidates());
    if (!run.candidates.path().isEmpty()) {
      run.words.addAll(List.of("-c", run.candidates.path()));
    }
    run.addDesigns(designs);
    if (wanted.load().isGiven()) {
      Load load = Advice.runnable(wanted.load());
      run.add(RunKeys.RATE_PER_SECOND, Digits.plain(load.recordsPerSecond()));
      run.add(RunKeys.RECORD_BYTES, load.recordBytes() + "B");
    }
    run.addTime(CellKeys.ROUND_TRIP, wanted.roundTripMs());
    run.addTime(FsyncDelay.KEY, wanted.fsyncMs());
    run.addTime(RunKeys.P99_LIMIT, wanted.p99Ms());
    return Sentence.of("To simulate this on one machine, run this command and review again:")
        .command(run.words.stream().map(ShellWords::quoted).collect(Collectors.joining(" ")));
  }

  private void addDesigns(List<Sizing> designs) {
    Function<Sizing, String> backend = one -> candidates.backend(Family.of(one));
    Function<Sizing, String> flush = one -> one.fsync() ? "group" : "none";
    add(RunKeys.BACKEND, list(designs, backend));
    add(RunKeys.REPLICAS, list(designs, one -> "" + one.replicas()));
    add(RunKeys.FLUSH, list(designs, flush));
    if (candidates.file().value(RunKeys.FLUSH).isEmpty()
        && designs.stream().map(flush).distinct().count() > 1) {
      add(FlushChoices.KEY, list(designs, one -> backend.apply(one) + "/" + flush.apply(one)));
    }
    List<Sizing> ofIsr = designs.stream().filter(one -> Family.of(one) == Family.ISR).toList();
    if (!ofIsr.isEmpty() && candidates.file().minInSync().isEmpty()) {
      add("settings", list(ofIsr, one -> Cell.MIN_IN_SYNC + "=" + one.copies()));
    }
  }

  private static String list(List<Sizing> designs, Function<Sizing, String> text) {
    return designs.stream().map(text).distinct().collect(Collectors.joining(","));
  }

  private void addTime(Setting<?> key, double ms) {
    if (ms > 0) {
      add(key, Digits.plain(ms) + "ms");
    }
  }

  /** Adds a parameter, unless the file already gives that value. */
  private void add(Setting<?> key, String text) {
    if (candidates.file().value(key).isEmpty() || candidates.overridden().contains(key.key())) {
      add(key.key(), text);
    }
  }

  private void add(String parameter, String text) {
    words.addAll(List.of("-p", parameter + "=" + text));
  }
}
