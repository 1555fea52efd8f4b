package io.rvi.bench.review;

import io.rvi.bench.figure.ResultId;
import io.rvi.bench.model.Survival;
import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Block.Conclusion;
import io.rvi.bench.render.Block.Details;
import io.rvi.bench.render.Block.Group;
import io.rvi.bench.render.Block.Items;
import io.rvi.bench.render.Block.Paragraph;
import io.rvi.bench.render.Block.Style;
import io.rvi.bench.render.Document;
import io.rvi.bench.render.Form;
import io.rvi.bench.render.HtmlRenderer;
import io.rvi.bench.render.MarkdownRenderer;
import io.rvi.bench.render.Section;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.PublishedReports;
import io.rvi.bench.report.Subject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A design review. It recommends clusters for the reader's requirements, using result bundles as
 * evidence, and renders the answer as documents.
 */
public final class Review {
  public static final String HTML = "review.html";
  public static final String MARKDOWN = "review.md";
  public static final String APPENDIX = "review-appendix.md";

  private static final String REPLICAS_CHART = PublishedReports.DIRECTORY + "/replicas";
  private static final String RATES_CHART = PublishedReports.DIRECTORY + "/rates";
  private static final String WIDE = ".svg";
  private static final String NARROW = "-narrow.svg";

  /** The paths that {@link #indexCharts} can return. */
  public static final List<String> INDEX_CHARTS =
      List.of(
          REPLICAS_CHART + WIDE, REPLICAS_CHART + NARROW, RATES_CHART + WIDE, RATES_CHART + NARROW);

  private static final String CHART = "recommended";
  private static final String TITLE = "Design review: log replication";

  /**
   * The headline finding. It follows from the protocols themselves, not from a measurement. The
   * page shows the measured record losses below it.
   */
  private static final String FINDING =
      "A follower crash stalls a partition under ISR, as in Kafka, but not under Raft. In return, Raft needs fsync. Both need five machines to survive two crashes.";

  private final Library library;

  /**
   * Creates a review of these sources. Among equally good sources, the earlier one is preferred.
   */
  public Review(List<Source> sources) {
    library = new Library(sources);
  }

  /** Whether the sources contain no measurements of any design. */
  public boolean isEmpty() {
    return library.sources.stream().allMatch(source -> source.data().cells().isEmpty())
        && library.existing.isEmpty();
  }

  /**
   * Returns the default requirements. They assume one site, unless the sources measured latency
   * only across zones.
   */
  public Requirements usual() {
    boolean isZoned =
        !library.networks.isEmpty()
            && library.networks.stream().allMatch(one -> one.subject() == Subject.ZONES);
    return isZoned
        ? Requirements.USUAL.with(new Survival(0, 1, Layouts.ZONES, ZoneLoss.ZONE, PowerLoss.NONE))
        : Requirements.USUAL;
  }

  /** Returns the smallest clusters that meet the given requirements. */
  public Answer answer(Requirements wanted) {
    return new Answer(library, wanted);
  }

  /**
   * Returns the HTML page, the Markdown with its appendix, and their charts, keyed by path.
   *
   * @param origin a sentence that says when the files were written, and by which command
   */
  public Map<String, String> files(Requirements wanted, Sentence origin) {
    Answer answer = answer(wanted);
    ReviewAppendix appendix = new ReviewAppendix(library, wanted);
    List<Block> details = details(answer, appendix);

    List<Block> page = new ArrayList<>(List.of(lead(answer)));
    page.addAll(
        body(
            answer,
            form(wanted, appendix, box(answer, wanted), Stream.empty()),
            Caveat.ofPage(wanted)));
    page.add(new Paragraph(Style.SOFT, origin));
    page.add(new Details(new Section("appendix", "Appendix", details)));

    Map<String, String> files = new LinkedHashMap<>();
    files.put(HTML, HtmlRenderer.render(document(TITLE, page)));
    files.putAll(markdown(wanted, origin));
    files.put(APPENDIX, MarkdownRenderer.render(document(TITLE + " (appendix)", details)));
    appendix.charts().forEach(chart -> addChart(chart, files));
    return files;
  }

  /** Returns only the Markdown file and its chart, keyed by path, for use in a design document. */
  public Map<String, String> markdown(Requirements wanted, Sentence origin) {
    Answer answer = answer(wanted);
    List<Block> blocks = new ArrayList<>(List.of(lead(answer)));
    blocks.addAll(body(answer, box(answer, wanted), Caveat.of(wanted)));
    blocks.add(
        new Paragraph(
            Style.SOFT,
            new Sentence()
                .append(origin)
                .separate(" ")
                .say("The ")
                .file("appendix", APPENDIX)
                .say(" has more figures.")));
    Map<String, String> files = new LinkedHashMap<>();
    files.put(MARKDOWN, MarkdownRenderer.render(document(TITLE, blocks)));
    chart(answer).ifPresent(chart -> addChart(chart, files));
    return files;
  }

  /**
   * Returns the index page for a directory of published bundles. The page links to their reports.
   */
  public String index() {
    Requirements wanted = usual();
    Answer answer = answer(wanted);
    ReviewAppendix appendix = new ReviewAppendix(library, wanted);
    List<Block> blocks = new ArrayList<>();
    Optional<ReplicaChart> replicas = ReplicaChart.of(library);
    // Without its disturbed points, the chart would show only the designs that had CPU to spare.
    Optional<RateChart> rates =
        RateChart.of(library)
            .filter(
                chart ->
                    !chart.hasWithheld() && chart.readings().allMatch(MeasuredFigure::isQuotable));
    List<Block> finding = new ArrayList<>(List.of(new Paragraph(Style.HEADLINE, FINDING)));
    replicas.ifPresent(one -> finding.add(one.chart()));
    finding.add(appendix.losses());
    blocks.add(new Group("finding", finding));
    Stream<MeasuredFigure> drawn =
        Stream.concat(
            replicas.stream().flatMap(ReplicaChart::readings),
            rates.stream().flatMap(RateChart::readings));
    blocks.add(
        Section.of(
            "Recommendation", form(wanted, appendix, box(answer, wanted, lead(answer)), drawn)));
    blocks.addAll(appendix.tables());
    rates.ifPresent(one -> blocks.add(Section.of("By rate", one.chart())));
    blocks.add(
        limits(
            Stream.of(Caveat.ofPage(wanted), List.of(Caveat.TIMES), appendix.limits())
                .flatMap(List::stream)
                .toList()));
    blocks.add(ReviewAppendix.runs(library.sources, Review::link));
    return HtmlRenderer.render(document("Raft versus ISR: results", blocks));
  }

  /**
   * Returns the charts for the documentation. Each is keyed by its path relative to the {@link
   * #index} page.
   */
  public Map<String, String> indexCharts() {
    Map<String, String> files = new LinkedHashMap<>();
    ReplicaChart.of(library).ifPresent(one -> addBothWidths(REPLICAS_CHART, one.chart(), files));
    RateChart.of(library).ifPresent(one -> addBothWidths(RATES_CHART, one.chart(), files));
    return files;
  }

  private static void addBothWidths(String name, Conclusion chart, Map<String, String> files) {
    files.put(name + WIDE, chart.chart().adaptiveSvg());
    files.put(name + NARROW, chart.chart().narrowSvg());
  }

  private static Sentence link(Source source) {
    String id = source.data().conditions().standing().id();
    return new Sentence().file(source.name(), PublishedReports.address(id));
  }

  /**
   * Returns the question and the conclusion. {@code review.js} uses the CSS classes of these groups
   * to find the parts that it replaces.
   */
  private static Block lead(Answer answer) {
    return Group.of(
        "lead", Group.of("question", answer.question()), new Group("choice", answer.choice()));
  }

  private static Block box(Answer answer, Requirements wanted, Block... first) {
    List<Block> blocks = new ArrayList<>(List.of(first));
    blocks.add(new Group("sizes", answer.table()));
    blocks.add(Group.of("given", new Paragraph(Style.PLAIN, wanted.times())));
    blocks.add(Group.of("times", answer.times()));
    return new Group("answer-box", blocks);
  }

  /**
   * Builds the interactive form. {@code drawn} holds the readings that the page's charts plot, so
   * that the form's data can include their citations.
   */
  private Form form(
      Requirements wanted, ReviewAppendix appendix, Block box, Stream<MeasuredFigure> drawn) {
    Controls controls = new Controls(wanted);
    Stream<Sentence> cited =
        Stream.concat(
            Stream.of(appendix.cited(), answer(wanted).cited(), bars(answer(wanted)))
                .flatMap(Function.identity()),
            drawn.map(MeasuredFigure::cite));
    return new Form(
        controls.fieldsets(), new PageData(library, controls).text(cited), List.of(box));
  }

  private List<Block> body(Answer answer, Block box, List<String> caveats) {
    List<Block> blocks = new ArrayList<>(List.of(box));
    Sentence losses = answer.alarmingLosses();
    if (!losses.isEmpty()) {
      blocks.add(new Paragraph(Style.PLAIN, losses));
    }
    List<Block> asked = new ArrayList<>(answer.candidates());
    chart(answer).ifPresent(asked::add);
    if (!asked.isEmpty()) {
      blocks.add(new Group("asked", asked));
    }
    List<String> limits = new ArrayList<>(caveats);
    limits.add(timeLimit());
    return List.of(new Section("recommendation", "Recommendation", blocks), limits(limits));
  }

  private String timeLimit() {
    return library
        .products(Stream.of(Family.RAFT.product))
        .reduce(Caveat.TIMES, (text, product) -> text + " " + product);
  }

  private static Block limits(List<String> limits) {
    return new Section("review-limits", "Limits", Group.of("limits", Items.of(limits)));
  }

  private List<Block> details(Answer answer, ReviewAppendix appendix) {
    Set<String> keys =
        Stream.of(answer.cited(), bars(answer), appendix.cited())
            .flatMap(sentences -> sentences.flatMap(Sentence::resultIds))
            .map(id -> "rvi:" + ResultId.parse(id).bundle())
            .collect(Collectors.toSet());
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        new Paragraph(
            "These figures include designs that the review does not recommend, and systems that differ from the one it describes."));
    blocks.add(appendix.losses());
    blocks.addAll(appendix.tables());
    blocks.add(
        Section.of("Limits of the figures", Group.of("limits", Items.of(appendix.limits()))));
    blocks.add(
        ReviewAppendix.runs(
            library.sources.stream().filter(one -> keys.contains(one.key())).toList(),
            source -> Sentence.of(source.name())));
    return blocks;
  }

  private static Optional<Conclusion> chart(Answer answer) {
    return answer.chart().flatMap(bars -> bars.chart(CHART));
  }

  private static Stream<Sentence> bars(Answer answer) {
    return answer.chart().stream().flatMap(Bars::readings).map(MeasuredFigure::cite);
  }

  private static void addChart(Conclusion chart, Map<String, String> files) {
    files.put(chart.chart().path() + ".svg", chart.chart().adaptiveSvg());
  }

  private static Document document(String title, List<Block> blocks) {
    return new Document(title, List.of(), blocks, List.of(), Set.of());
  }
}
