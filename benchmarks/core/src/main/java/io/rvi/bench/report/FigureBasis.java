package io.rvi.bench.report;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Citing;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.FigureConditions;
import io.rvi.bench.figure.FigureContext;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.FigureUnit;
import io.rvi.bench.figure.Meanings;
import io.rvi.bench.figure.MeasuredDesign;
import io.rvi.bench.figure.Sample;
import io.rvi.bench.upgrade.RecordedConditions;
import io.rvi.bench.upgrade.Upgrade;
import io.rvi.spi.ParityItem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the sample, conditions and caveats behind each figure of a bundle. This class reads
 * only the bundle's files, so a figure can be cited without the backend or experiment that produced
 * it.
 */
public final class FigureBasis {
  private final Map<FigureId, CitedFigure> figures = new HashMap<>();
  private final Bundle bundle;
  private final Meanings meanings;

  private final CitingRule rule;
  private final RecordedConditions run;

  /** Reading the index costs more than a citation, so it is read once, and only for a citation. */
  private @Nullable String superseded;

  /** Reads what the bundle stores about its figures. */
  public FigureBasis(Bundle bundle) throws BundleException {
    this.bundle = bundle;
    rule = Upgrade.citingRule(bundle);
    meanings = rule.meanings();
    run = RecordedConditions.read(bundle);

    bundle.figures().forEach(figure -> figures.put(figure.id(), figure));
  }

  /**
   * Returns a figure's citation as text. Unlike {@link Citation}, this method reuses the figure
   * descriptions that were already read from the bundle.
   */
  public String citation(CitedFigure figure) throws BundleException {
    return new Citation(bundle).of(Citation.Style.TEXT, figure, this);
  }

  /**
   * Returns one sentence that says what the figure measures, or an empty string if the bundle
   * stores no such sentence.
   */
  public String meaning(CitedFigure figure) {
    return meanings.basis(figure).meaning();
  }

  /** The value with three digits and its unit in words, such as {@code 1 disk loss}. */
  public String text(CitedFigure figure) {
    return figure.shortText(new FigureUnit(unit(figure)));
  }

  /**
   * Returns the unit for display. Counts of disk losses are stored with the unit {@code crashes},
   * but are shown as disk losses.
   */
  public String unit(CitedFigure figure) {
    return meanings.basis(figure).unit();
  }

  /**
   * Describes the figure's sample, for example {@code 30 trials on 5 clusters}. The clusters are
   * stated because trials on one cluster are not independent.
   */
  public String sample(CitedFigure figure) {
    Sample sample = meanings.basis(figure).sample();
    return figure.value() == null ? "no value" : sample == null ? "not measured" : sample.words();
  }

  /** Like {@link #text}, but gives a count with its total, such as {@code 3 of 5 trials}. */
  String textWithTotal(CitedFigure figure) {
    Basis basis = meanings.basis(figure);
    Optional<String> total =
        beside(figure, basis.context().total())
            .map(CitedFigure::bareText)
            .or(
                () ->
                    Optional.ofNullable(basis.sample())
                        .filter(any -> unit(figure).equals("pauses"))
                        .map(one -> Long.toString(one.outOf())));
    return total.isEmpty() || figure.value() == null
        ? text(figure)
        : figure.shortText("of " + total.get() + " " + unit(figure));
  }

  /** Finds another figure of the same experiment and cell, if it has a value. */
  private Optional<CitedFigure> beside(CitedFigure figure, String metric) {
    return Optional.of(metric)
        .filter(name -> !name.isEmpty() && !name.equals(figure.id().metric()))
        .map(name -> figures.get(new FigureId(figure.id().experiment(), figure.id().cell(), name)))
        .filter(other -> other.value() != null);
  }

  /**
   * Says what was measured, and what a ratio or a difference is relative to. Returns an empty
   * string for a theoretical figure that belongs to no cell.
   */
  public String subject(CitedFigure figure) {
    Basis basis = meanings.basis(figure);
    FigureConditions own = run.of(figure.id(), basis);
    MeasuredDesign design = own.design();
    MeasuredDesign against = own.against();
    if (design == null) {
      // Of an existing cluster in a ratio, only the name is known.
      return basis.cell().isEmpty()
          ? ""
          : basis.subject().cells().stream()
              .skip(1)
              .map(name -> ", relative to " + name)
              .collect(Collectors.joining("", basis.cell(), ""));
    }
    return design.words()
        + (against == null ? ", " : ", relative to " + against.words() + "; ")
        + design.recordBytes()
        + " B records";
  }

  /** The conditions that {@link #subject} leaves out, the most important first. */
  List<String> otherConditions(CitedFigure figure) {
    Basis basis = meanings.basis(figure);
    FigureConditions own = run.of(figure.id(), basis);
    MeasuredDesign design = own.design();
    List<String> phrases = new ArrayList<>(conditions(figure));
    if (design != null) {
      phrases.removeIf(phrase -> phrase.startsWith("min.insync.replicas="));
      if (phrases.isEmpty()) {
        phrases.add(own.load());
      }
      // The meaning of a comparison or a baseline does not always name the delay that it was under.
      if (own.against() != null || design.system() == null) {
        phrases.add(0, basis.context().level());
      }
    }
    if (basis.has(Basis.Trait.MEASURED) && CitingRule.isTime(figure)) {
      phrases.add(own.processor());
    }
    // The producer's settings can determine the latency, because a broker serves a connection's
    // requests one at a time.
    boolean hasKafka =
        Stream.of(design, own.against())
            .flatMap(one -> Stream.ofNullable(one == null ? null : one.system()))
            .anyMatch(system -> system.backend().equals("kafka"));
    if (hasKafka && basis.has(Basis.Trait.SPEED)) {
      phrases.add(
          ("Kafka's producer with linger " + stated(ParityItem.LINGER, "kafka"))
              + (" and " + stated(ParityItem.IN_FLIGHT, "kafka") + " in flight"));
    }
    return phrases;
  }

  /** Returns the correction of a figure that an earlier release derived wrongly. */
  public Optional<String> correction(CitedFigure figure) throws BundleException {
    return Upgrade.correction(bundle, rule.rules(), figure);
  }

  private String stated(ParityItem item, String backend) {
    return run.parity().stated(item, backend).orElse("");
  }

  /** The load, topology and settings that the figure depends on, the most important first. */
  public List<String> conditions(CitedFigure figure) {
    return meanings.basis(figure).conditions();
  }

  /**
   * Says how the records behind a figure were put at risk, and whether the log served them again.
   * The list is empty unless the figure is from a power loss or an unsafe setting.
   */
  List<String> ofLoss(CitedFigure figure) {
    FigureContext context = meanings.basis(figure).context();
    List<String> phrases = new ArrayList<>();
    if (context.powerLoss() != null) {
      phrases.addAll(context.powerLoss().phrases());
    }
    beside(figure, context.served())
        .ifPresent(served -> phrases.add("the log served again in " + textWithTotal(served)));
    return phrases;
  }

  /**
   * Returns the caveats that apply to a figure, such as the reasons why the bundle is not VALID.
   * The figure's warning marks are not included.
   */
  public List<String> caveats(CitedFigure figure) throws BundleException {
    Citing citing = citing(figure);
    List<String> caveats = new ArrayList<>(CitationText.prohibition(citing));
    caveats.addAll(citing.caveats());

    return caveats;
  }

  Citing citing(CitedFigure figure) {
    return rule.judge(figure);
  }

  String superseded() throws BundleException {
    if (superseded == null) {
      superseded = CitationText.superseded(bundle);
    }
    return superseded;
  }
}
