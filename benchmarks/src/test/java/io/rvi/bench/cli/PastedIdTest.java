package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the extraction of ids from pasted text. In the test cases, KEY stands for a bundle's digest
 * and FIG for a figure's id.
 */
final class PastedIdTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          KEY#FIG                                              | KEY        | FIG
          `KEY#FIG`                                            | KEY        | FIG
          (rvi project, 2026-12-29, KEY#FIG).                  | KEY        | FIG
          KEY#FIG.                                             | KEY        | FIG
          KEY%23FIG                                            | KEY        | FIG
          https://example.org/results/index.html?p99=10#KEY#FIG | KEY       | FIG
          [1.11 (1.10-1.12)](bundles.md#result-ids "KEY#FIG")  | KEY        | FIG
          [660 ms](bundles.md#result-ids "FIG")                | ~~         | FIG
          FIG                                                  | ~~         | FIG
          FIG,                                                 | ~~         | FIG
          `FIG`                                                | ~~         | FIG
          ~#FIG~                                               | ~~         | FIG
          file:///exported/report.html#FIG                     | ~~         | FIG
          standard#FIG                                         | standard   | FIG
          file:///my%20runs/ID/report/report.html#FIG          | /my runs/ID | FIG
          https://example.org/results/ID/report/report.html#FIG | ID        | FIG
          [`KEY`](../results/ID/report/report.md)              | ID         | ~~
          [`KEY`](../results/reports/20270101T0/report.md)     | 20270101T0 | ~~
          results/ID/report/report.html                        | results/ID | ~~
          `KEY`                                                | KEY        | ~~
          results/ID                                           | results/ID | ~~
          100%                                                 | 100%       | ~~
          KEY#                                                 | KEY#       | ~~
          KEY#FIG/more                                         | KEY        | FIG/more
          """)
  void shouldFindTheBundleAndTheFigure(String typed, String bundle, String figure) {
    assertThat(PastedId.parse(filled(typed)))
        .isEqualTo(new PastedId(filled(bundle), filled(figure)));
  }

  private static String filled(String text) {
    return text.replace("KEY", "rvi:0123456789ab")
        .replace("FIG", "outage/isr-n3-none-1024/leader-kill.p50");
  }
}
