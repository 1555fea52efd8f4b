package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.docs.Page;
import io.rvi.bench.docs.Question;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Checks that the README's file and table are those of a published run. */
final class ReadmeTableTest {
  private final Page readme = Page.read(Checkout.ROOT.resolve("README.md"));

  ReadmeTableTest() throws IOException {}

  @Test
  void shouldShowThePlanOfThePublishedRun() {
    assertThat(Checkout.RESULTS.resolve("plans/ledger.yaml"))
        .hasContent(readme.blocks("yaml").get(0));
  }

  @Test
  void shouldShowWhatCitePrints() throws Exception {
    String table = readme.text().replaceFirst("(?s).*?\n(\\| .*?\n)\n.*", "$1");

    assertThat(table).contains("| Crashes survived |", "| Median latency ");
    assertThat(new Shell().run(0, "cite", Question.named("ledger").bundle().directory()))
        .contains(table);
  }
}
