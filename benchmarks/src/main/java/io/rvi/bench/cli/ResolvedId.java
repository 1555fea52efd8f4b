package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.report.StoredReport;
import io.rvi.spi.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The bundle and figure that an id names.
 *
 * @param figure null if the id names the whole bundle
 */
record ResolvedId(Bundle bundle, @Nullable CitedFigure figure) {
  /**
   * The maximum number of ids that an error message suggests. No more than this many full ids fit
   * in the one-line message.
   */
  private static final int CHOICES_MAX = 4;

  /**
   * A bundle that contains the requested figure. Such bundles are the candidates when an id names a
   * figure but no bundle.
   */
  private record Holder(Catalog.Entry entry, CitedFigure figure) {
    String choice() {
      return BundleText.key(entry.bundle())
          + ("#" + figure.id() + " (" + entry.name() + ", " + figure.shortText() + ")");
    }
  }

  /**
   * Resolves an id. The returned bundle checks the hash of each file that is read from it.
   *
   * @param options where to look
   * @param typed the name of a bundle, or a figure's id in any form that {@link PastedId} reads
   */
  static ResolvedId of(BundleOptions options, String typed)
      throws BundleException, NoSuchBundleException {
    Path path = options.expand(Path.of(typed));
    PastedId id = PastedId.parse(typed);
    boolean isPath =
        Files.isDirectory(path)
            || Files.isDirectory(options.root().resolve(path))
            || (id.bundle().isEmpty() && Files.exists(path));
    if (isPath) {
      return new ResolvedId(options.findIntact(typed), null);
    }
    if (id.figure().isEmpty()) {
      return new ResolvedId(options.findIntact(id.bundle().isEmpty() ? typed : id.bundle()), null);
    }
    if (id.bundle().isEmpty()) {
      return inAnyBundle(options, id.figure());
    }
    if (id.bundle().matches("rvi:(?![0-9a-f]+$).*")) {
      throw new NoSuchBundleException(
          "expected rvi:<hex digits>#experiment/cell/metric, not \"" + typed + "\"");
    }
    List<String> warnings = new ArrayList<>();
    Bundle bundle = options.intact(options.find(id.bundle(), warnings::add));
    Optional<CitedFigure> figure = find(bundle, id.figure());
    Optional<Holder> namesake =
        figure.isEmpty() ? inNamesakes(options.catalog(), id, bundle) : Optional.empty();
    if (namesake.isPresent()) {
      options.warnOfStandIn(
          "This is the published bundle %s, not yours: no later run of %s has this figure."
              .formatted(namesake.get().entry().bundle().id(), id.bundle()));
      return heldBy(options, namesake.get());
    }
    warnings.forEach(options::warnOfStandIn);
    if (figure.isEmpty()) {
      throw new NoSuchBundleException(
          ("bundle " + bundle.id() + " has no figure " + id.figure())
              + advice(id.figure(), bundle.figures())
              + removedNamesake(options.catalog(), id, bundle));
    }
    return new ResolvedId(bundle, StoredReport.figure(bundle, figure.get()));
  }

  /**
   * Looks for a figure in the other published bundles of the name that selected a published one.
   * Publishing a run moves its name, which must not break an id that worked. A published figure
   * never stands in for one that the user's own run lacks.
   */
  private static Optional<Holder> inNamesakes(Catalog catalog, PastedId id, Bundle selected)
      throws BundleException {
    List<Catalog.Entry> namesakes =
        Stream.concat(catalog.current().stream(), catalog.superseded().stream())
            .filter(Catalog.Entry::isPublished)
            .filter(one -> one.name().equals(id.bundle()) || one.title().equals(id.bundle()))
            .toList();
    if (namesakes.stream().anyMatch(one -> one.bundle().id().equals(selected.id()))) {
      for (Catalog.Entry entry : namesakes) {
        Optional<CitedFigure> figure = find(entry.bundle().checkingReads(), id.figure());
        if (figure.isPresent()) {
          return Optional.of(new Holder(entry, figure.get()));
        }
      }
    }
    return Optional.empty();
  }

  /** The index cannot tell whether a removed bundle has the figure, but it can name the bundle. */
  private static String removedNamesake(Catalog catalog, PastedId id, Bundle selected)
      throws BundleException {
    Catalog.Entry entry = catalog.describe(selected.directory());
    return entry.isPublished() && entry.isCurrent() && entry.title().equals(id.bundle())
        ? catalog.explainRemoved(id.bundle()).map(text -> " (the earlier " + text + ")").orElse("")
        : "";
  }

  private static Optional<CitedFigure> find(Bundle bundle, String id) throws BundleException {
    return bundle.figures().stream().filter(one -> one.id().toString().equals(id)).findFirst();
  }

  /**
   * Looks for a figure in all current bundles. A bundle may list a figure that it did not measure.
   * Such an entry is ignored if another bundle has a value for the figure, so that it does not make
   * the id ambiguous. If that selects no bundle and none has a value, the preferred superseded
   * bundle with a value is taken.
   */
  private static ResolvedId inAnyBundle(BundleOptions options, String id)
      throws BundleException, NoSuchBundleException {
    List<Holder> holders = new ArrayList<>();
    List<CitedFigure> all = new ArrayList<>();
    for (Catalog.Entry entry : options.catalog().current()) {
      Bundle bundle = entry.bundle().checkingReads();
      all.addAll(bundle.figures());
      find(bundle, id).ifPresent(figure -> holders.add(new Holder(entry, figure)));
    }
    if (holders.stream().anyMatch(one -> one.figure().value() != null)) {
      holders.removeIf(one -> one.figure().value() == null);
    } else if (holders.size() != 1) {
      for (Catalog.Entry entry : options.catalog().superseded()) {
        Optional<CitedFigure> figure = find(entry.bundle().checkingReads(), id);
        if (figure.isPresent() && figure.get().value() != null) {
          return heldBy(options, new Holder(entry, figure.get()));
        }
      }
    }
    if (holders.isEmpty()) {
      throw new NoSuchBundleException(
          id + " is neither a bundle nor a figure of a current one" + advice(id, all));
    }
    if (holders.size() > 1) {
      List<String> choices = holders.stream().limit(CHOICES_MAX).map(Holder::choice).toList();
      throw new NoSuchBundleException(
          (holders.size() + " current bundles have this figure; name one, such as ")
              + String.join(" or ", choices));
    }
    return heldBy(options, holders.get(0));
  }

  private static ResolvedId heldBy(BundleOptions options, Holder holder) throws BundleException {
    Bundle bundle = options.intact(holder.entry().bundle());
    return new ResolvedId(bundle, StoredReport.figure(bundle, holder.figure()));
  }

  /** Suggests a similar id, preferring figures that have a value. */
  private static String advice(String id, List<CitedFigure> figures) {
    return Stream.of(figures.stream().filter(one -> one.value() != null).toList(), figures)
        .map(some -> Settings.suggestion(id, some.stream().map(one -> "" + one.id()).toList()))
        .filter(suggestion -> suggestion.startsWith("; did"))
        .findFirst()
        .orElse("; \"rvi show WORD...\" searches the figures");
  }
}
