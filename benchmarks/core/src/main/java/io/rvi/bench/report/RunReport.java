package io.rvi.bench.report;

import io.rvi.bench.analysis.BasisBuilder;
import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.CellWarnings;
import io.rvi.bench.analysis.Conditions;
import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.bundle.Interruptions;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.MeaningFiles;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.bundle.Timeline;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Meanings;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Qualifiers;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Section;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.upgrade.SampleLimits;
import io.rvi.bench.upgrade.Upgrade;
import io.rvi.bench.verify.RawCheck;
import io.rvi.bench.verify.VoidAttempts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Everything that the registered analyses derive from a run. */
public final class RunReport {
  private final List<Analysis> analyses = Analyses.all();
  private final RunData run;
  private @Nullable List<DescribedFigure> headline;
  private @Nullable List<DescribedFigure> others;
  private @Nullable ReportData rendered;

  /** The report of a finished run. */
  public RunReport(RunData run) {
    this.run = run;
  }

  /** The report of a bundle that has findings. */
  public static RunReport of(Bundle bundle) throws BundleException {
    Plan plan = RunFiles.plan(bundle);
    Findings findings = RunFiles.read(bundle, RunFiles.FINDINGS, Findings.class);
    return new RunReport(RunData.of(plan, findings, bundle));
  }

  /** Parses a file of a bundle. If the content is malformed, the bundle is reported as damaged. */
  public static <T> T parse(Bundle bundle, String path, Function<String, T> parser)
      throws BundleException {
    try {
      return parser.apply(bundle.read(path));
    } catch (IllegalArgumentException e) {
      throw BundleException.damaged(
          "bundle " + bundle.id() + ": " + path + ": " + e.getMessage(), e);
    }
  }

  /**
   * Returns a message for each finding that the raw files do not support. Each message names its
   * file.
   */
  public List<String> check() {
    RawCheck check = new RawCheck(run);
    analyses.forEach(analysis -> analysis.check(run, check));
    VoidAttempts.of(run).check(check);
    return check.complaints();
  }

  /** Returns the run that this report describes. */
  public RunData run() {
    return run;
  }

  /** The figures and tables of {@code derived/}. */
  public Derived derive() throws IOException {
    return new Derived(run.table(), stored(headline()), stored(others()), files());
  }

  private List<CitedFigure> stored(List<DescribedFigure> described) {
    List<CitedFigure> figures =
        described.stream()
            .map(one -> SampleLimits.withoutMarks(one.figure(), one.unstoredMarks()))
            .toList();
    return Rules.of(run.plan()).limitsClaimsToSamples()
        ? figures
        : figures.stream().map(SampleLimits::remove).toList();
  }

  /** Whether a run stores its figures with everything that is shown of them today. */
  static boolean storesAllLimits(Plan plan) {
    Rules rules = Rules.of(plan);
    String zones = Analyses.bySubject().get(Subject.ZONES);
    boolean timesPausesOrConsumers =
        Layouts.of(plan.loadSpec()).consumers() > 0
            || plan.extras().stream().anyMatch(trial -> trial.experiment().equals(zones));
    return rules.limitsClaimsToSamples()
        && !(rules.understatesPooledMarks() && timesPausesOrConsumers);
  }

  /**
   * Returns stored derived data for display. It adds the {@link SampleLimits} that earlier versions
   * of the rules did not store.
   */
  public Derived shown(Derived stored) throws IOException {
    return new Derived(
        stored.table(), shown(stored.figures()), shown(stored.curves()), stored.tables());
  }

  /** Returns stored figures for display, with their {@link SampleLimits} added. */
  List<CitedFigure> shown(List<CitedFigure> stored) throws IOException {
    if (stored.isEmpty() || storesAllLimits(run.plan())) {
      return stored;
    }
    Map<FigureId, DescribedFigure> derived = new HashMap<>();
    Stream.concat(headline().stream(), others().stream())
        .forEach(one -> derived.put(one.figure().id(), one));
    return stored.stream()
        .map(
            one ->
                Optional.ofNullable(derived.get(one.id()))
                    .map(again -> SampleLimits.add(one, again.figure(), again.unstoredMarks()))
                    .orElse(one))
        .toList();
  }

  /** Returns one stored figure for display, with its {@link SampleLimits} added. */
  CitedFigure shown(CitedFigure stored) throws IOException {
    if (stored.value() == null || storesAllLimits(run.plan())) {
      return stored;
    }
    return find(stored.id())
        .map(again -> SampleLimits.add(stored, again.figure(), again.unstoredMarks()))
        .orElse(stored);
  }

  /**
   * Finds one figure. It derives the figures of one experiment at a time, and stops as soon as it
   * finds the figure.
   */
  Optional<DescribedFigure> find(FigureId id) throws IOException {
    Predicate<DescribedFigure> isWanted = one -> one.figure().id().equals(id);
    List<Analysis> likeliestFirst =
        Analyses.all().stream()
            .sorted(Comparator.comparing(one -> !one.name().equals(id.experiment())))
            .toList();
    for (Analysis analysis : likeliestFirst) {
      Optional<DescribedFigure> found =
          analysis.headlineFigures(run).stream().filter(isWanted).findFirst();
      if (found.isEmpty()) {
        found = analysis.figures(run).stream().filter(isWanted).findFirst();
      }
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the basis of every figure, which describes what the figure means and how it was
   * measured.
   */
  public Map<FigureId, Basis> bases() throws IOException {
    BasisBuilder bases = new BasisBuilder(run);
    Map<FigureId, Basis> all = new LinkedHashMap<>();
    Stream.concat(headline().stream(), others().stream())
        .forEach(one -> all.put(one.figure().id(), bases.of(one)));
    return all;
  }

  /**
   * Returns the marks and caveats of the decision table and of the figures that match the
   * predicate, as structured values.
   */
  public Qualifiers qualifiers(Predicate<FigureId> figures) throws IOException {
    Map<String, List<Mark>> marks = new HashMap<>();
    CellWarnings.of(run.plan(), run.findings())
        .forEach(
            (cell, warnings) ->
                marks.put(cell, warnings.stream().map(Warning::mark).distinct().toList()));
    marks.values().removeIf(List::isEmpty);
    return new Qualifiers(
        Qualifiers.VERSION,
        DecisionTables.isPreview(run.plan()),
        new BasisBuilder(run).isCold(),
        run.read(Interruptions.PATH, Interruptions.class)
            .map(all -> all.interruptions().size())
            .orElse(0),
        marks,
        DescribedFigure.pooled(
            Stream.concat(headline().stream(), others().stream())
                .filter(one -> figures.test(one.figure().id()))
                .toList()));
  }

  private List<DescribedFigure> headline() {
    if (headline == null) {
      headline =
          analyses.stream().flatMap(analysis -> analysis.headlineFigures(run).stream()).toList();
    }
    return headline;
  }

  private List<DescribedFigure> others() throws IOException {
    if (others == null) {
      List<DescribedFigure> all = new ArrayList<>();
      for (Analysis analysis : analyses) {
        all.addAll(analysis.figures(run));
      }
      others = all;
    }
    return others;
  }

  /** The derived tables and the verdicts on claims, by file name. */
  public Map<String, String> files() {
    Map<String, String> files = new TreeMap<>();
    analyses.forEach(analysis -> files.putAll(analysis.files(run)));

    return files;
  }

  /** Returns the report sections that the experiments contribute. */
  public List<Section> tables() {
    return Stream.concat(
            analyses.stream().flatMap(analysis -> analysis.tables(run).stream()),
            ReplacedTrials.section(run).stream())
        .toList();
  }

  /** Merges the {@link Analysis#variants} of all experiments. */
  Map<FigureId, String> variants() {
    Map<FigureId, String> variants = new HashMap<>();
    analyses.forEach(analysis -> variants.putAll(analysis.variants(run)));
    return variants;
  }

  /** The contents of {@code report/}, by path. */
  public Map<String, String> render(
      Derived derived, Conditions.Standing standing, Meanings meanings) throws IOException {
    ReportData data =
        ReportData.of(
            shown(derived),
            meanings,
            qualifiers(figure -> true),
            Conditions.read(standing, run::has, this::read),
            read(RunFiles.PLAN),
            tables());
    data = data.withVariants(variants()).withTimelines(timelines());
    if (run.has(ReportData.BACKENDS_PATH)) {
      data = data.withBackends(read(ReportData.BACKENDS_PATH));
    }
    if (run.has(Deviations.PATH)) {
      data = data.withDeviations(read(Deviations.PATH));
    }
    rendered = data;
    return new ReportDocument(analyses, data).files();
  }

  /** Reads the timeline of each load's first repetition that has one. */
  List<Timeline> timelines() throws IOException {
    Path directory = run.directory();
    if (directory == null || !Rules.of(run.plan()).takesLongLoads() || !run.hasDirectory("raw")) {
      return List.of();
    }
    Map<String, String> firstByLoad = new LinkedHashMap<>();
    try (Stream<Path> files = Files.walk(directory.resolve("raw"))) {
      files
          .map(file -> directory.relativize(file).toString())
          .filter(path -> path.endsWith(Timeline.EXTENSION))
          .sorted()
          .forEach(path -> firstByLoad.putIfAbsent(path.replaceFirst("/f\\d+/", "/"), path));
    }
    return firstByLoad.values().stream()
        .flatMap(path -> run.read(path, Timeline.class).stream())
        .sorted(Comparator.comparingDouble(Timeline::ratePerSecond))
        .toList();
  }

  private String read(String path) throws IOException {
    return Files.readString(run.path(path));
  }

  /** Writes {@code derived/} and {@code report/} into the run's sealed bundle. */
  public void write(BundleWriter writer, Conditions.Standing standing, List<Problem> problems)
      throws IOException {
    Derived derived = derive();
    derived.write(writer);
    Map<FigureId, Basis> bases = bases();
    MeaningFiles.writeBases(writer, bases);
    MeaningFiles.writeProblems(writer, problems);
    MeaningFiles.writeQualifiers(writer, qualifiers(figure -> true));
    for (Map.Entry<String, String> file :
        render(derived, standing, Upgrade.meanings(bases, problems)).entrySet()) {
      writer.add(io.rvi.bench.bundle.BundleDirectory.REPORT, file.getKey(), file.getValue());
    }
  }

  /**
   * Returns the lines that a run prints once its failure trials are over. This method works before
   * a bundle exists.
   */
  public List<String> early(int width) {
    Summary summary =
        Summary.of(CellFilter.cells(run.plan()).toList(), DescribedFigure.figures(headline()))
            .asAsked();
    List<Block> blocks = new ArrayList<>(summary.table());
    blocks.add(new Block.Items(summary.warnings(false)));
    return TextRenderer.render(blocks, width);
  }

  /** The lines that a run prints after {@link #write}. */
  public List<String> summary(int width) {
    return TextRenderer.render(
        new FirstScreen(analyses, Objects.requireNonNull(rendered)).terminal(), width);
  }

  /** What {@code run --json} prints after {@link #write}. */
  public String json() {
    ObjectNode root = (ObjectNode) Json.parse(RunFiles.write(run.table()));
    analyses.forEach(analysis -> analysis.addJson(run, root));
    return Json.text(root);
  }
}
