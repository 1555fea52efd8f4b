package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.internal.engine.StoredReport;
import io.rvi.bench.report.internal.document.TextRenderer;
import io.rvi.bench.report.internal.review.Need;
import io.rvi.bench.report.internal.review.Requirements;
import io.rvi.bench.report.internal.review.Review;
import io.rvi.bench.report.internal.review.Scenario;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleShelf;
import io.rvi.bench.result.Citation;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.ResultId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.logging.LogType;

/** The results page in a browser: its controls, its address and its citations. */
@Tag("slow")
final class ReviewInBrowserTest {
  private static final int CASES = 300;

  /** Sets the controls to each case in turn, and returns the answers. */
  private static final String ANSWERS =
      """
      const form = document.querySelector('#review form');
      return arguments[0].map(values => {
        Object.entries(values).forEach(([name, value]) => { form.elements[name].value = value; });
        form.elements.p99.dispatchEvent(new Event('input', { bubbles: true }));
        return document.querySelector('.answer-box').textContent;
      });
      """;

  /** Waits for the page's own message, which follows the write. */
  private static final String CLIPBOARD =
      """
      const done = arguments[0], tip = document.getElementById('tip');
      (function poll() {
        if (tip.textContent.startsWith('Copied')) { navigator.clipboard.readText().then(done); } else { requestAnimationFrame(poll); }
      }());
      """;

  @TempDir static Path temp;

  private static Browser browser;

  @BeforeAll
  static void start() {
    browser = Browser.start(temp.resolve("profile"));
  }

  @AfterAll
  static void close() {
    if (browser != null) {
      browser.close();
    }
  }

  @Test
  void shouldAnswerAsTheCommandDoes() throws IOException {
    Random random = new Random(1);
    List<Map<String, String>> controls = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < CASES; i++) {
      Requirements wanted = requirements(random);
      controls.add(controls(wanted));
      // The first paragraph restates the requirements, which the page has in its controls.
      List<String> lines = TextRenderer.render(PublishedReview.get().verdict(wanted), 10_000);
      expected.add(letters(String.join("\n", lines.subList(1, lines.size()))));
    }
    open("");

    List<?> answers = (List<?>) script(ANSWERS, controls);

    for (int i = 0; i < CASES; i++) {
      assertThat(letters(String.valueOf(answers.get(i))))
          .as("%s", controls.get(i))
          .isEqualTo(expected.get(i));
    }
    assertThat(expected.stream().distinct().count()).isGreaterThan(CASES / 2);
  }

  private static Requirements requirements(Random random) {
    Scenario scenario = List.of(Scenario.values()).get(random.nextInt(Scenario.values().length));
    Map<Need, Double> needs = new EnumMap<>(Need.class);
    needs.put(Need.ZONE, scenario == Scenario.ONE_SITE ? 0 : pick(random, 0, 1));
    needs.put(Need.CRASHES, pick(random, 0, 1, 1, 2));
    needs.put(Need.DISKS, pick(random, 0, 0, 1, 2));
    needs.put(Need.POWER, pick(random, 0, 0, 1, 2));
    needs.put(Need.STALL, pick(random, 0, 0, 500, 900, 2_000, 3_000));
    needs.put(Need.P99, pick(random, 0, 2, 4, 7.5, 10, 20, 32, 100));
    return new Requirements(scenario, pick(random, 0, 0, 2, 20), pick(random, 0, 0, 5), needs);
  }

  private static double pick(Random random, double... values) {
    return values[random.nextInt(values.length)];
  }

  private static Map<String, String> controls(Requirements wanted) {
    Map<String, String> values = new HashMap<>();
    values.put("scenario", wanted.scenario().label());
    values.put("round-trip", Long.toString(Math.round(wanted.roundTripMs())));
    values.put("fsync", Long.toString(Math.round(wanted.fsyncMs())));
    wanted
        .needs()
        .forEach(
            (need, value) -> {
              boolean isLimit = need == Need.P99 || need == Need.STALL;
              String text =
                  isLimit ? (value == 0 ? "" : value.toString()) : Long.toString(Math.round(value));
              values.put(need.name().toLowerCase(Locale.ROOT), text);
            });
    return values;
  }

  /** Without what only a terminal adds: bullets, indentation and the heading's colon. */
  private static String letters(String text) {
    return text.replaceAll("(?m)^- |(?<=answer|next):|\\s", "");
  }

  @Test
  void shouldKeepTheControlsInTheAddress() {
    open("");
    String before = find(".table").getText();

    find("[name=zone] [value='1']").click();
    find("[name=p99]").sendKeys("10");

    String answer = find("#review").getText();
    String address = Objects.requireNonNull(browser.driver().getCurrentUrl());
    assertThat(address).contains("scenario=three-zones", "zone=1", "p99=10");
    assertThat(find(".table").getText()).isNotEqualTo(before).contains("12 partitions");
    open("");
    assertThat(find("#review").getText()).isNotEqualTo(answer);
    browser.driver().get(address);
    assertThat(find("#review").getText()).isEqualTo(answer);
    assertThat(browser.driver().manage().logs().get(LogType.BROWSER).getAll()).isEmpty();
  }

  @Test
  void shouldSayWhatItCannotTakeFromTheAddressOrAControl() {
    open("?round-trip=33&p99=%3Cb%3Eten&scenario=distant-sites");

    assertThat(find(".refused").getText()).contains("round-trip=33 and p99=<b>ten");
    assertThat(find("[name=scenario]").getDomProperty("value")).isEqualTo("distant-sites");

    find("[name=stall]").sendKeys("-1");

    assertThat(find(".answer-box").getText())
        .isEqualTo("Enter a limit above zero, or leave it empty.");
  }

  @Test
  void shouldCopyTheCitationOfANumberAndOfABar() throws Exception {
    open("?scenario=three-zones");
    browser
        .driver()
        .executeCdpCommand(
            "Browser.grantPermissions",
            Map.of("permissions", List.of("clipboardReadWrite", "clipboardSanitizedWrite")));
    WebElement number = find(".matrix [data-cite]");
    ResultId id = ResultId.parse(Objects.requireNonNull(number.getDomAttribute("data-cite")));
    Bundle bundle = new BundleShelf(PublishedReview.RESULTS).find("rvi:" + id.bundle());
    CitedFigure figure = StoredReport.data(bundle).book().find(id.figure()).orElseThrow();

    number.click();

    assertThat(browser.driver().executeAsyncScript(CLIPBOARD))
        .isEqualTo(new Citation(bundle).of(Citation.Style.TEXT, figure).strip());

    WebElement bar = find("#stalls .wide .m");
    bar.findElement(By.tagName("path")).click();

    assertThat(browser.driver().executeAsyncScript(CLIPBOARD))
        .asString()
        .contains("#" + bar.getDomAttribute("data-id"));
  }

  @Test
  void shouldKeepUserTextAsText() throws IOException {
    String text = "</script><!--\"><img src=x><b>bold";
    MadeUpRun run =
        new MadeUpRun('a')
            .setting("preset", text)
            .setting("placement", text)
            .setting("failureDetection", text)
            .latency(MadeUpRun.RAFT, 4)
            .stalls(MadeUpRun.RAFT, 20, 600);
    Map<String, String> files =
        new Review(List.of(run.own())).files(Requirements.usual(Scenario.ONE_SITE, 0));
    browser.open(
        Files.writeString(temp.resolve(Review.HTML), files.get(Review.HTML)),
        1_280,
        "screen",
        "light");

    find("[name=stall]").sendKeys("5");

    assertThat(browser.driver().findElements(By.cssSelector("img, b"))).isEmpty();
    for (String part : List.of(".summary", ".designs", ".table", ".runs")) {
      assertThat(find(part).getText()).as(part).contains(text);
    }
    assertThat(files.get(Review.MARKDOWN)).doesNotContain("<img", "<b>");
  }

  @ParameterizedTest
  @CsvSource({"390, screen, dark", "1280, screen, light", "720, print, light"})
  void shouldFitAndBeLegible(int width, String media, String scheme) {
    browser.open(PublishedReview.PAGE, width, media, scheme);

    assertThat((List<?>) script(ReportInBrowserTest.POOR_CONTRAST)).isEmpty();
    assertThat((List<?>) script(ReportLayoutTest.CLIPPED_TABLES)).isEmpty();
    assertThat((List<?>) script(ReportLayoutTest.CLIPPED_OR_COVERED_LABELS)).isEmpty();
    assertThat((Long) script("return document.documentElement.scrollWidth"))
        .isLessThanOrEqualTo(width);
    assertThat(find(".headline").getRect().getY()).isLessThan(600);
  }

  private static void open(String query) {
    browser.open(PublishedReview.PAGE, 1_280, "screen", "light");
    if (!query.isEmpty()) {
      browser.driver().get(PublishedReview.PAGE.toUri() + query);
    }
  }

  private static WebElement find(String selector) {
    return browser.driver().findElement(By.cssSelector(selector));
  }

  private static Object script(String script, Object... arguments) {
    return Objects.requireNonNull(browser.driver().executeScript(script, arguments), script);
  }
}
