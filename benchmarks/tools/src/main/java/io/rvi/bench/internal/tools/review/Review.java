package io.rvi.bench.internal.tools.review;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.analysis.Subject;
import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.documents.render.Block;
import io.rvi.bench.internal.documents.render.Block.Group;
import io.rvi.bench.internal.documents.render.Block.Items;
import io.rvi.bench.internal.documents.render.Block.Matrix;
import io.rvi.bench.internal.documents.render.Block.Paragraph;
import io.rvi.bench.internal.documents.render.Block.Style;
import io.rvi.bench.internal.documents.render.Document;
import io.rvi.bench.internal.documents.render.Form;
import io.rvi.bench.internal.documents.render.HtmlRenderer;
import io.rvi.bench.internal.documents.render.MarkdownRenderer;
import io.rvi.bench.internal.documents.render.Section;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.stored.plan.Layouts;
import io.rvi.bench.model.internal.Survival;
import io.rvi.bench.model.internal.Survival.PowerLoss;
import io.rvi.bench.model.internal.Survival.ZoneLoss;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Answers requirements with the evidence of some bundles, and writes the answer as documents. */
public final class Review {
  public static final String HTML = "review.html";
  public static final String MARKDOWN = "review.md";

  private static final String TITLE = "Design review: log replication";

  /** This follows from the protocols. The measured losses come after it. */
  private static final String FINDING =
      "A follower crash stalls a partition under ISR, as in Kafka, but not under Raft. In return, Raft needs fsync. Both need five machines to survive two crashes.";

  private static final List<String> LIMITS =
      List.of(
          "Sizes follow from quorum arithmetic and hold on any hardware. Each failure is judged on its own: writes from a healthy cluster, and records in the worst case.",
          "ISR assumes acks=all and no unclean leader election. Kafka's documentation advises separate machines for the controllers of a critical cluster.",
          "Times hold only for their run's implementation, load and hardware. This review does not size for throughput.",
          "A Kafka broker serves one producer's requests in turn. Over a slow link, much of Kafka's latency is that queue, not the protocol.",
          "Stalls are per partition, and mostly follow the failure detection time. A shorter one mistakes more pauses for crashes. rvi scales Kafka's request timeout with it, and spares the controllers. With spread leaders, every crash stalls some partitions under Raft too.");

  private final Library library;

  /** A review of these sources. Among equally good ones, it prefers the earlier. */
  public Review(List<Source> sources) {
    library = new Library(sources);
  }

  /** Whether the sources ran no design at all. */
  public boolean isEmpty() {
    return library.sources.stream().allMatch(source -> source.data().cells().isEmpty())
        && library.existing.isEmpty();
  }

  /** One site, unless the sources measured latency only in zones. */
  public Requirements usual() {
    boolean isZoned =
        !library.networks.isEmpty()
            && library.networks.stream().allMatch(one -> one.subject() == Subject.ZONES);
    return isZoned
        ? Requirements.USUAL.with(new Survival(0, 1, Layouts.ZONES, ZoneLoss.ZONE, PowerLoss.NONE))
        : Requirements.USUAL;
  }

  /** The smallest clusters that meet some requirements. */
  public Answer answer(Requirements wanted) {
    return new Answer(library, wanted);
  }

  /**
   * The page, the Markdown and its charts, by their paths.
   *
   * @param origin says when and with which command they were written
   */
  public Map<String, String> files(Requirements wanted, Sentence origin) {
    FigureTable figures = new FigureTable(library, wanted);
    List<Block> blocks =
        new ArrayList<>(blocks(wanted, figures, source -> Sentence.of(source.name())));
    blocks.add(0, new Paragraph(Style.SOFT, origin));
    Map<String, String> files = new LinkedHashMap<>();
    files.put(HTML, HtmlRenderer.render(document(TITLE, blocks)));
    files.put(MARKDOWN, MarkdownRenderer.render(document(TITLE, blocks)));
    figures
        .charts()
        .forEach(one -> files.put(one.chart().path() + ".svg", one.chart().adaptiveSvg()));
    return files;
  }

  /** The page of a directory of published bundles, which links to their reports. */
  public String index() {
    return HtmlRenderer.render(
        document(
            "Raft versus ISR: results",
            blocks(usual(), new FigureTable(library, usual()), Review::link)));
  }

  private static Sentence link(Source source) {
    String directory =
        URLEncoder.encode(source.data().conditions().standing().id(), StandardCharsets.UTF_8);
    return new Sentence().file(source.name(), directory + "/report/report.html");
  }

  private List<Block> blocks(
      Requirements wanted, FigureTable figures, Function<Source, Sentence> name) {

    Sentence losses = Loss.summary(library.losses);
    ReplicaTable counts = new ReplicaTable(library);
    Matrix byCount = counts.table();
    Stream<Sentence> cited =
        Stream.of(List.of(List.of(losses)), byCount.rows(), figures.table().rows())
            .flatMap(List::stream)
            .flatMap(List::stream);

    List<Block> blocks = new ArrayList<>();
    blocks.add(
        group(
            "finding", new Paragraph(Style.HEADLINE, FINDING), new Paragraph(Style.PLAIN, losses)));
    blocks.add(Section.of("Recommendation", form(wanted, cited)));
    blocks.add(
        Section.of(
            "By replica count", new Paragraph(Style.SOFT, counts.note()), group("table", byCount)));
    if (!figures.designs().isEmpty()) {
      Sentence legend =
          Sentence.of("Times are comparable only within one run.")
              .label(
                  "Intervals have 95% confidence unless labelled. Click a figure to copy its citation.",
                  "");
      blocks.add(
          new Section(
              "review-figures",
              "Figures",
              new Paragraph(Style.SOFT, legend),
              group("table", figures.table()),
              new Group("charts", List.copyOf(figures.charts()))));
    }
    blocks.add(
        new Section(
            "review-limits",
            "Limits",
            group(
                "limits",
                Items.of(Stream.concat(LIMITS.stream(), implementations(figures)).toList()))));
    blocks.add(
        new Section(
            "runs",
            "Runs",
            group(
                "runs",
                new Items(
                    library.sources.stream()
                        .map(one -> describe(one, name.apply(one)))
                        .toList()))));
    return blocks;
  }

  /** {@code review.js} finds the parts that it replaces by the classes of their groups. */
  private Form form(Requirements wanted, Stream<Sentence> cited) {
    Answer answer = answer(wanted);
    Controls controls = new Controls(wanted);
    Block box =
        group(
            "answer-box",
            new Group("sizes", answer.sizes()),
            group("choice", answer.choice()),
            group("given", new Paragraph(Style.PLAIN, wanted.times())),
            group("times", answer.times()));
    return new Form(
        controls.fieldsets(), new PageData(library, controls).text(cited), List.of(box));
  }

  private Stream<String> implementations(FigureTable figures) {
    return figures.designs().stream()
        .map(Cell::backend)
        .distinct()
        .flatMap(
            backend ->
                library.sources.stream()
                    .flatMap(source -> source.implementation(backend).stream())
                    .map(text -> "The backend " + backend + " is " + text)
                    .limit(1));
  }

  private static Sentence describe(Source source, Sentence name) {
    return name.say(", ")
        .code(source.key())
        .say(
            ": "
                + ConditionsText.join(
                    source.isPublished() ? "" : "own run",
                    source.validity(),
                    source.hardware(),
                    new ConditionsText(source.data()).workload())
                + ".");
  }

  private static Block group(String layout, Block... blocks) {
    return new Group(layout, List.of(blocks));
  }

  private static Document document(String title, List<Block> blocks) {
    return new Document(title, List.of(), blocks, List.of(), Set.of());
  }
}
