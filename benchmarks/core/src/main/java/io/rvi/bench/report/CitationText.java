package io.rvi.bench.report;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Citing;
import io.rvi.bench.figure.PlainWords;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.figure.Uncitable;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.upgrade.Upgrade;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the text of a citation of a figure or a bundle, within a length limit. */
final class CitationText {
  private static final int PHRASE_MAX = 80;
  private static final String CAUTION = "; caution: ";
  private static final String OMITTED = "; more in rvi show";

  private CitationText() {}

  /**
   * Returns the citation text for a whole bundle. It states the validity, each distinct kind of
   * problem, and the conditions.
   */
  static String of(Bundle bundle, int lengthMax) throws BundleException {
    List<String> caveats =
        phrases(
            Upgrade.problems(bundle).stream()
                .filter(problem -> problem.severity() != Severity.CONTRADICTED)
                .map(Problem::label)
                .toList());
    List<String> conditions = phrases(bundle.conditions());
    String notes = superseded(bundle) + (bundle.hasColdJvms() ? "; latencies from cold JVMs" : "");
    String validity = validity(bundle);
    return fit(
        () -> validity + reasons(validity, caveats) + notes + list("; ", "; ", conditions),
        List.of(conditions, caveats),
        lengthMax);
  }

  /**
   * Returns the citation text for one figure. It mentions a problem of the run's other figures only
   * if the run is invalid or violated a guarantee. If the text is too long, conditions and caveats
   * are dropped, but nothing else is.
   */
  static String of(FigureBasis basis, CitedFigure figure, String meaning, int lengthMax)
      throws BundleException {
    CitedFigure shown = figure.with(figure.figure().rounded());
    String[] sentences = oneLine(meaning).split("\\. ", 2);
    String value =
        (meaning.isBlank()
                ? figure.id().experiment()
                    + " "
                    + figure.id().metric()
                    + (figure.atLeast() ? " " : " = ")
                : sentences[0]
                    .replaceFirst("(, [^,()]*?)\\.?$", "$1,")
                    .replaceFirst(
                        "\\.?$", figure.unit().matches("[num]?s|x") ? " was " : " came to "))
            + basis.textWithTotal(shown).replace(Mark.suffix(figure.marks()), "");
    String sample = basis.sample(figure);

    boolean hasSample = figure.value() != null && !figure.note().contains(sample);
    List<String> remarks = new ArrayList<>(basis.ofLoss(figure));
    remarks.add(figure.likeControl() ? "the same gap occurs without a fault" : "");
    remarks.add(sentences.length > 1 ? sentences[1] : "");
    remarks.add(figure.note());
    List<String> details = phrases(remarks);
    // Add the sample separately, because other phrases may be shortened and the sample must not be.
    if (hasSample) {
      details.add(0, shown.labelledInterval() + ", " + sample);
    }
    List<String> cell =
        Stream.of(oneLine(basis.subject(figure))).filter(text -> !text.isEmpty()).toList();
    Citing citing = basis.citing(figure);
    List<String> conditions = phrases(basis.otherConditions(figure));
    if (citing.reasons().contains(Uncitable.ONE_JVM)) {
      conditions.remove(Basis.ONE_JVM);
    }
    List<String> kept =
        Stream.concat(prohibition(citing).stream(), citing.marks().stream().map(PlainWords::of))
            .toList();
    List<String> caveats = phrases(citing.caveats().stream().map(PlainWords::of).toList());

    String superseded =
        basis.correction(figure).map(text -> "; " + text).orElse("") + basis.superseded();
    return fit(
        () ->
            (value + " (" + String.join("; ", details) + ")")
                + list(" for ", ", ", Stream.concat(cell.stream(), conditions.stream()).toList())
                + list(CAUTION, "; ", Stream.concat(kept.stream(), caveats.stream()).toList())
                + superseded,
        List.of(conditions, caveats),
        lengthMax);
  }

  /** Returns the one phrase that forbids citing a figure, or none if it may be cited. */
  static List<String> prohibition(Citing citing) {
    return citing.isAllowed()
        ? List.of()
        : List.of(
            citing.reasons().stream()
                // The label of one JVM is a mark's name, which means nothing outside rvi.
                .map(one -> one == Uncitable.ONE_JVM ? one.explanation() : one.label())
                .collect(Collectors.joining(", ", "", " (do not cite)")));
  }

  private static String validity(Bundle bundle) throws BundleException {
    return Upgrade.standing(bundle)
        + (bundle.validity() == Validity.INVALID ? " (do not cite)" : "");
  }

  /**
   * Formats the caveats that follow the validity. If the validity is PREVIEW, the caveat that
   * explains it starts with the same word. That repetition is removed.
   */
  private static String reasons(String validity, List<String> caveats) {
    return list(": ", "; ", caveats).replace(" " + validity + ", ", " ");
  }

  static String superseded(Bundle bundle) throws BundleException {
    return bundle.supersededBy().map(key -> "; superseded by " + key).orElse("");
  }

  /**
   * Removes phrases from the end of the first list, then from the end of the next, until the text
   * fits.
   */
  private static String fit(Supplier<String> text, List<List<String>> optional, int lengthMax) {
    String suffix = "";
    for (List<String> phrases : optional) {
      for (int i = phrases.size() - 1;
          i >= 0 && text.get().length() + suffix.length() > lengthMax;
          i--) {
        phrases.remove(i);
        suffix = OMITTED;
      }
    }
    return text.get() + suffix;
  }

  private static List<String> phrases(List<String> texts) {
    return texts.stream()
        .filter(text -> !text.isBlank())
        .map(CitationText::oneLine)
        .map(text -> text.length() > PHRASE_MAX ? text.substring(0, PHRASE_MAX) + "..." : text)
        .distinct()
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static String oneLine(String text) {
    return text.replaceAll("[\\s\\p{Cntrl}]+", " ");
  }

  private static String list(String prefix, String separator, List<String> phrases) {
    return phrases.isEmpty() ? "" : prefix + String.join(separator, phrases);
  }
}
