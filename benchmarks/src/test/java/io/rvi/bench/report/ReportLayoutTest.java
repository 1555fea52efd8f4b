package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.figure.DecisionTable.Row;
import io.rvi.bench.lab.Waits;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** Tests a report's first screen and its downloads in a browser, mostly with measured data. */
@Tag("slow")
@Tag("thorough")
final class ReportLayoutTest {
  private static final int SCREEN_HEIGHT = 900;
  static final String CLIPPED_TABLES =
      """
      return [...document.querySelectorAll('.scroll')]
        .filter(e => e.checkVisibility() && e.scrollWidth > e.clientWidth)
        .map(e => e.textContent.slice(0, 80));
      """;
  static final String BROKEN_NUMBERS =
      """
      const broken = [], range = document.createRange();
      const texts = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT);
      while (texts.nextNode()) {
        const node = texts.currentNode;
        if (node.parentElement.closest('script, svg') || !node.parentElement.checkVisibility()) { continue; }
        for (const number of node.data.matchAll(/\\b\\d[\\d.]*\\d\\b/g)) {
          range.setStart(node, number.index);
          range.setEnd(node, number.index + number[0].length);
          if (range.getClientRects().length > 1) { broken.push(number[0]); }
        }
      }
      return broken;
      """;
  static final String CLIPPED_OR_COVERED_LABELS =
      """
      return [...document.querySelectorAll('svg')].filter(s => s.checkVisibility()).flatMap(svg => {
        const texts = [...svg.querySelectorAll('text')], boxes = texts.map(t => t.getBBox());
        const before = (a, b) => a.x + a.width <= b.x + 1 || a.y + a.height <= b.y + 3;
        return texts.filter((t, i) => boxes[i].x < 0
          || boxes[i].x + boxes[i].width > svg.viewBox.baseVal.width
          || boxes.slice(0, i).some(b => !before(b, boxes[i]) && !before(boxes[i], b)));
      }).map(t => t.textContent);
      """;

  /**
   * A script that finds misplaced labels. It checks that each label is closer to the curve that it
   * belongs to than to any other curve.
   */
  private static final String MISPLACED_LABELS =
      """
      function distance(x, y, paths) {
        return Math.min(...paths.map(path => {
          let least = Infinity;
          for (let at = 0; at <= path.getTotalLength(); at += 2) {
            const p = path.getPointAtLength(at);
            least = Math.min(least, Math.hypot(p.x - x, p.y - y));
          }
          return least;
        }));
      }
      const wrong = [];
      let checked = 0;
      for (const svg of [...document.querySelectorAll('svg')].filter(s => s.checkVisibility())) {
        // A curve's points follow it.
        const curves = [...svg.querySelectorAll('.curve')].map(g => {
          const marks = [];
          for (let m = g.nextElementSibling; m?.matches('.m'); m = m.nextElementSibling) { marks.push(m); }
          return { marks, paths: [...g.children, ...marks.map(m => m.querySelector('path:last-of-type'))] };
        });
        for (const curve of curves) {
          for (const text of curve.marks.flatMap(m => [...m.querySelectorAll('text')])) {
            const box = text.getBBox(), x = box.x + box.width / 2, y = box.y + box.height / 2;
            const own = distance(x, y, curve.paths);
            const other = distance(x, y, curves.filter(c => c !== curve).flatMap(c => c.paths));
            if (own > box.width / 2 + 14 || own > other) { wrong.push(`${text.textContent}: ${own}, ${other}`); }
            checked++;
          }
        }
        for (const key of svg.querySelectorAll('.key')) {
          const name = key.querySelector('text').getBBox(), sample = key.querySelector('path').getBBox();
          if (Math.hypot(name.x - sample.x - sample.width, name.y + name.height / 2 - sample.y) > 10) { wrong.push(key.textContent); }
        }
        if (curves.length !== svg.querySelectorAll('.key').length) { wrong.push('a curve without a key'); }
        const shown = [...svg.querySelectorAll('.m text')].flatMap(t => t.textContent.match(/\\[\\w+]/g) ?? []).join('');
        for (const [, letter] of svg.textContent.matchAll(/\\[(\\w)] [A-Z]{3}/g)) {
          if (!shown.includes(letter)) { wrong.push('no point shows mark ' + letter); }
        }
      }
      return checked > 10 ? wrong : ['only ' + checked + ' labels'];
      """;

  @TempDir static Path temp;
  private static Browser browser;

  @BeforeAll
  static void start() {
    browser = Browser.start();
  }

  @AfterAll
  static void close() {
    if (browser != null) {
      browser.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {SharedRuns.DEFAULT, SharedRuns.STANDARD, SharedRuns.WARM})
  void shouldHaveLossesAndProblemsOnTheFirstScreenAndEndWithinTen(String id) throws IOException {
    open(SharedRuns.rendered(id, ReportFiles.HTML), 1440);

    assertThat(texts(".findings li")).isNotEmpty();
    assertThat(bottom(".problems + .findings + .summary tbody tr")).isLessThan(SCREEN_HEIGHT);
    assertThat(bottom("body")).isLessThan(10 * SCREEN_HEIGHT);
  }

  @ParameterizedTest
  @ValueSource(ints = {390, 1280})
  void shouldPutEachLabelNearestToItsOwnLine(int width) throws IOException {
    for (String id : List.of(SharedRuns.DEFAULT, SharedRuns.WARM, SharedRuns.REFERENCE)) {
      open(SharedRuns.rendered(id, ReportFiles.HTML), width);

      assertThat(strings(MISPLACED_LABELS)).as(id).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {390, 1280})
  void shouldClipNoColumnOrLabel(int width) throws IOException {
    for (String page :
        List.of(
            SharedRuns.rendered(SharedRuns.DEFAULT, ReportFiles.HTML),
            SharedRuns.rendered(SharedRuns.STANDARD, ReportFiles.HTML),
            Samples.file(Samples.data(Samples.backends(6)), ReportFiles.HTML))) {
      // Leave the reference tables collapsed on a phone, where they scroll sideways.
      open(width < 600 ? page : page.replace("<details>", "<details open>"), width);

      assertThat(strings(CLIPPED_TABLES)).isEmpty();
      assertThat(strings(CLIPPED_OR_COVERED_LABELS)).isEmpty();
    }
  }

  @Test
  void shouldBreakNoNumberOnAPhone() throws IOException {
    open(SharedRuns.rendered("20261230T062655Z-fd431d2f", ReportFiles.HTML), 390);

    assertThat(find(".summary").getText()).contains("9006 of 10903");
    assertThat(strings(BROKEN_NUMBERS)).isEmpty();
    assertThat(strings(CLIPPED_TABLES)).isEmpty();
  }

  @Test
  void shouldExpandTheListOfFiguresWhenANumberIsClicked() throws IOException {
    open(SharedRuns.rendered(SharedRuns.DEFAULT, ReportFiles.HTML), 1440);

    find(".summary [data-id$='isr-n3-none-1024/append.response.p50'] a").click();

    assertThat(find("tr:target").getText()).contains("append.response.p50", "0.629267 ms");
  }

  @Test
  void shouldDownloadAChartAsSvgAndPng(@TempDir Path downloads) throws Exception {
    open(SharedRuns.rendered(SharedRuns.DEFAULT, ReportFiles.HTML), 1440);
    browser
        .driver()
        .executeCdpCommand(
            "Browser.setDownloadBehavior",
            Map.of("behavior", "allow", "downloadPath", downloads.toString()));
    Path svg = downloads.resolve("tolerance.svg");
    Path png = downloads.resolve("tolerance.png");

    find("#tolerance [download$=svg]").click();
    find("#tolerance button").click();
    Waits.until("both downloads", () -> svg.toFile().length() > 0 && png.toFile().length() > 0);

    assertThat(Files.readString(svg))
        .isEqualTo(SharedRuns.rendered(SharedRuns.DEFAULT, "figures/tolerance.svg"));
    BufferedImage image = ImageIO.read(png.toFile());
    assertThat(image.getWidth()).isEqualTo(2400);
    int[] column = image.getRGB(750, 0, 1, image.getHeight(), null, 0, 1);
    assertThat(column).as("paper and both backends").contains(0xffffffff, 0xff0b5cad, 0xffb34700);
  }

  @Test
  void shouldKeepUserTextAsText() throws IOException {
    String text = "\"><img src=x></svg><b>bold";
    Row plain = Samples.row("isr", 3, 2, 2);
    Row named =
        new Row(
            plain.cell(),
            text,
            3,
            "none",
            1_024,
            "processes",
            plain.load(),
            plain.faults(),
            List.of(text));

    open(Samples.file(Samples.data(Samples.table(named)), ReportFiles.HTML), 1440);
    browser.driver().executeScript("document.querySelector('.m').focus()");

    assertThat(texts("img, b")).isEmpty();
    assertThat(texts("h1, .summary, #tip")).hasSize(3).allMatch(one -> one.contains(text));
  }

  private static void open(String html, int width) throws IOException {
    browser.open(
        Files.writeString(Files.createTempFile(temp, "report", ".html"), html),
        width,
        "screen",
        "light");
  }

  private static WebElement find(String selector) {
    return browser.driver().findElement(By.cssSelector(selector));
  }

  private static int bottom(String selector) {
    return find(selector).getRect().getY() + find(selector).getRect().getHeight();
  }

  private static List<String> texts(String selector) {
    return strings(
        "return [...document.querySelectorAll(arguments[0])].map(e => e.innerText)", selector);
  }

  private static List<String> strings(String script, Object... arguments) {
    Object result = Objects.requireNonNull(browser.driver().executeScript(script, arguments));
    return ((List<?>) result).stream().map(String::valueOf).toList();
  }
}
