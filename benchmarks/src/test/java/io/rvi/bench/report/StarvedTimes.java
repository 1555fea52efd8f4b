package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.stats.Mark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The result ids of the published figures that are marked CPU STARVED. */
record StarvedTimes(List<ResultId> ids) {
  static StarvedTimes ofPublished() throws IOException {
    return of(PublishedReview.entries());
  }

  static StarvedTimes of(List<Catalog.Entry> entries) throws IOException {
    List<ResultId> ids = new ArrayList<>();
    for (Catalog.Entry entry : entries) {
      String bundle = entry.bundle().digest().orElseThrow().substring(0, ResultId.HEX_DIGITS);
      entry.bundle().figures().stream()
          .filter(figure -> figure.marks().contains(Mark.CPU_STARVED))
          .forEach(figure -> ids.add(new ResultId(bundle, figure.id())));
    }
    assertThat(ids).as("starved figures to look for").isNotEmpty();
    return new StarvedTimes(ids);
  }

  /**
   * Returns those that a document cites or draws, and the mark itself if the document has it. A
   * chart names its bundle apart from its figures.
   */
  List<String> shownIn(String document) {
    Stream<String> shown =
        ids.stream()
            .filter(
                id ->
                    document.contains(id.toString())
                        || (document.contains("data-id=\"" + id.figure() + "\"")
                            && document.contains(id.bundle())))
            .map(ResultId::toString);
    return Stream.concat(shown, Stream.of(Mark.CPU_STARVED.label()).filter(document::contains))
        .toList();
  }
}
