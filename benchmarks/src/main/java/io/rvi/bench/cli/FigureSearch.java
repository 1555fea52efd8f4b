package io.rvi.bench.cli;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Meanings;
import io.rvi.bench.report.FigureBasis;
import io.rvi.bench.report.Metrics;
import io.rvi.bench.report.StoredReport;
import io.rvi.bench.upgrade.Upgrade;
import java.io.File;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Searches for figures. A figure matches if every search word occurs in its id, its description,
 * its cell or its bundle's name.
 */
final class FigureSearch {
  /**
   * Orders matches by relevance. Figures whose ids contain the search words come first. Next,
   * figures that a report's summary shows precede the others, in the summary's order. Then
   * measurements precede theory, and figures with an interval precede those without one, such as
   * trial counts. Remaining ties go to the shorter metric name, which is the more general one, and
   * then to three replicas, which is the usual deployment.
   */
  private static final Comparator<Match> BEST_FIRST =
      Comparator.comparingLong((Match match) -> -match.wordsInId())
          .thenComparingInt(Match::rank)
          .thenComparing(match -> !match.basis().has(Basis.Trait.MEASURED))
          .thenComparing(match -> match.figure().low() == null)
          .thenComparingInt(match -> match.figure().id().metric().length())
          .thenComparing(match -> !match.figure().id().cell().contains("-n3-"));

  /**
   * A figure that matches all search words. {@code text} is the figure's value, with the unit
   * spelled out.
   */
  record Match(
      Bundle bundle,
      String name,
      CitedFigure figure,
      String text,
      Basis basis,
      long wordsInId,
      int rank) {
    String id() {
      return BundleText.key(bundle) + "#" + figure.id();
    }
  }

  private final List<String> directories;
  private final List<String> typed;
  private final List<Pattern> words;

  /** Creates a search. Each search word must match the beginning of a word, ignoring case. */
  FigureSearch(List<String> arguments) {
    this.directories = arguments.stream().filter(FigureSearch::isBundleDirectory).toList();
    this.typed =
        arguments.stream()
            .filter(argument -> !directories.contains(argument))
            .flatMap(argument -> Stream.of(argument.split("\\s+", -1)))
            .filter(word -> !word.isEmpty())
            .toList();
    this.words =
        typed.stream()
            .map(word -> Pattern.compile("(?i)(?<![a-z0-9])" + Pattern.quote(word)))
            .toList();
  }

  private static boolean isBundleDirectory(String argument) {
    return new File(argument, "manifest.json").isFile();
  }

  /**
   * Searches the current bundles, and each superseded one that a search word names. If nothing in
   * them matches, searches the other superseded bundles. If several bundles share a name, the name
   * stands for the one that it resolves to, and another current one is searched only if a word is
   * its id or {@code rvi:<hex>} key. The word {@code latest} selects only the bundle of that name
   * instead, and a directory only the bundle in it. Figures of single trials are left out.
   */
  List<Match> in(BundleOptions options) throws BundleException, NoSuchBundleException {
    List<Match> matches = new ArrayList<>();
    if (!directories.isEmpty()) {
      for (String directory : directories) {
        Bundle bundle = options.findIntact(directory);
        addMatches(bundle, options.catalog().describe(bundle.directory()).name(), matches);
      }
      return matches.stream().sorted(BEST_FIRST).toList();
    }
    if (words.isEmpty()) {
      return matches;
    }
    if (typed.contains(Catalog.LATEST)) {
      addMatches(options.findIntact(Catalog.LATEST), Catalog.LATEST, matches);
      return matches.stream().sorted(BEST_FIRST).toList();
    }
    Set<String> names = new HashSet<>();
    for (Catalog.Entry entry : options.catalog().current()) {
      if (names.add(entry.name()) || isIdentified(entry.bundle())) {
        addMatches(options.intact(entry.bundle()), entry.name(), matches);
      }
    }
    List<Catalog.Entry> unnamed = new ArrayList<>();
    for (Catalog.Entry entry : options.catalog().superseded()) {
      if ((names.add(entry.name()) && typed.contains(entry.name()))
          || isIdentified(entry.bundle())) {
        addMatches(options.intact(entry.bundle()), entry.name(), matches);
      } else {
        unnamed.add(entry);
      }
    }
    if (matches.isEmpty()) {
      for (Catalog.Entry entry : unnamed) {
        addMatches(options.intact(entry.bundle()), entry.name(), matches);
      }
    }
    matches.sort(BEST_FIRST);
    return matches;
  }

  private boolean isIdentified(Bundle bundle) {
    return typed.contains(bundle.id()) || typed.contains(BundleText.key(bundle));
  }

  /**
   * Returns the matches with their warning marks and labels, which older bundles do not store. This
   * is a separate step because deriving them for each match takes time.
   */
  static List<Match> withLimits(List<Match> matches) throws BundleException {
    Map<String, Match> byId = new LinkedHashMap<>();
    matches.forEach(match -> byId.put(match.id(), match));
    for (List<Match> own : Groups.by(matches, match -> match.bundle().id())) {
      Bundle bundle = own.get(0).bundle();
      FigureBasis wording = new FigureBasis(bundle);
      List<CitedFigure> figures =
          StoredReport.figures(bundle, own.stream().map(Match::figure).toList());
      for (int i = 0; i < own.size(); i++) {
        Match match = own.get(i);
        CitedFigure figure = figures.get(i);
        byId.put(
            match.id(),
            new Match(
                bundle,
                match.name(),
                figure,
                wording.text(figure),
                match.basis(),
                match.wordsInId(),
                match.rank()));
      }
    }
    return List.copyOf(byId.values());
  }

  private void addMatches(Bundle bundle, String name, List<Match> matches) throws BundleException {
    Meanings meanings = Upgrade.meanings(bundle);
    FigureBasis wording = new FigureBasis(bundle);
    String names = String.join(" ", name, bundle.id(), BundleText.key(bundle));
    for (CitedFigure figure : bundle.figures()) {
      if (figure.value() != null && !figure.id().isSingleTrial()) {
        Basis basis = meanings.basis(figure);
        String id = names + " " + figure.id() + " " + Metrics.name(figure.id());
        if (count(String.join(" ", id, basis.meaning(), basis.cell())) == words.size()) {
          matches.add(
              new Match(
                  bundle,
                  name,
                  figure,
                  wording.text(figure),
                  basis,
                  count(id),
                  Metrics.rank(figure.id())));
        }
      }
    }
  }

  private long count(String text) {
    return words.stream().filter(word -> word.matcher(text).find()).count();
  }
}
