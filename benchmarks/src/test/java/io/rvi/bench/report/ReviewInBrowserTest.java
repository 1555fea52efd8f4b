package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.model.Survival;
import io.rvi.bench.model.Survival.PowerLoss;
import io.rvi.bench.model.Survival.ZoneLoss;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.review.Load;
import io.rvi.bench.review.Requirements;
import io.rvi.bench.review.Review;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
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

/** Tests the results page in a browser: its controls, its URL and its citations. */
@Tag("slow")
@Tag("thorough")
final class ReviewInBrowserTest {
  private static final int CASES = 300;

  /**
   * A script that sets the page's controls to each test case, and returns the answers that the page
   * shows.
   */
  private static final String ANSWERS =
      """
      const form = document.querySelector('#review form');
      return arguments[0].map(values => {
        Object.entries(values).forEach(([name, value]) => { form.elements[name].value = value; });
        form.elements.p99.dispatchEvent(new Event('input', { bubbles: true }));
        return ['.question', '.choice', '.sizes', '.times'].map(part => document.querySelector(part).textContent).join('');
      });
      """;

  /**
   * A script that reads the clipboard. It first waits for the page's "Copied" message, which
   * appears after the clipboard has been written.
   */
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
    browser = Browser.start();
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
      // Leave out the last block, which contains advice that only a terminal shows.
      List<Block> blocks = PublishedReview.get().answer(wanted).forTerminal(settings -> "");
      expected.add(
          letters(
              String.join(
                  "\n", TextRenderer.render(blocks.subList(0, blocks.size() - 1), 10_000))));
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
    int zones = (int) pick(random, 1, 1, 2, 3, 3);
    Survival survival =
        new Survival(
            random.nextInt(3),
            random.nextInt(3),
            zones,
            List.of(ZoneLoss.values()).get(zones == 1 ? 0 : random.nextInt(3)),
            List.of(PowerLoss.values()).get(random.nextInt(3)));
    return new Requirements(
        survival,
        pick(random, 0, 0, 2, 20),
        pick(random, 0, 0, 5),
        pick(random, 0, 2, 4, 7.5, 20, 100),
        pick(random, 0, 0, 100, 500, 2_000, 60_000));
  }

  private static double pick(Random random, double... values) {
    return values[random.nextInt(values.length)];
  }

  private static Map<String, String> controls(Requirements wanted) {
    Map<String, String> values = new HashMap<>();
    Survival survival = wanted.survival();
    Map.of(
            "zones",
            survival.zones(),
            "crashes",
            survival.crashes(),
            "disks",
            survival.disks(),
            "zone",
            List.of(ZoneLoss.values()).indexOf(survival.zoneLoss()),
            "power",
            List.of(PowerLoss.values()).indexOf(survival.powerLoss()))
        .forEach((name, count) -> values.put(name, count.toString()));
    values.put("round-trip", Long.toString(Math.round(wanted.roundTripMs())));
    values.put("fsync", Long.toString(Math.round(wanted.fsyncMs())));
    Map.of("p99", wanted.p99Ms(), "stall", wanted.stallMs())
        .forEach((name, ms) -> values.put(name, ms == 0 ? "" : ms.toString()));
    return values;
  }

  /**
   * Removes bullets and whitespace, because only the terminal output has bullets and indentation.
   */
  private static String letters(String text) {
    return text.replaceAll("(?m)^- |\\s", "");
  }

  @Test
  void shouldKeepTheControlsInTheAddress() {
    open("");
    String before = find(".sizes").getText();

    find("[name=zone] [value='1']").click();
    find("[name=p99]").sendKeys("10");

    String answer = find("#review").getText();
    String address = Objects.requireNonNull(browser.driver().getCurrentUrl());
    assertThat(address).contains("zones=3", "zone=1", "p99=10");
    assertThat(find(".sizes").getText()).isNotEqualTo(before).contains("1+1+1");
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
    WebElement number = find(".table [data-cite]");
    ResultId id = ResultId.parse(Objects.requireNonNull(number.getDomAttribute("data-cite")));
    Bundle bundle = new BundleShelf(PublishedReview.RESULTS).find("rvi:" + id.bundle());
    CitedFigure figure = StoredReport.data(bundle).figures().find(id.figure()).orElseThrow();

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
  void shouldOpenAReviewWithItsAnswerAndCiteABarFromItsRun() throws Exception {
    Survival zone = new Survival(0, 1, 3, ZoneLoss.ZONE, PowerLoss.NONE);
    Requirements wanted = new Requirements(zone, 0, 0, 10, 0, new Load(100, 1_000));
    Path page = temp.resolve(Review.HTML);
    Files.writeString(page, PublishedReview.get().files(wanted, new Sentence()).get(Review.HTML));
    browser.open(page, 390, "screen", "light");

    assertThat(find(".choice").getRect().getY()).isLessThan(find("form").getRect().getY());
    assertThat((List<?>) script(ReportLayoutTest.BROKEN_NUMBERS)).isEmpty();
    find("#recommended .narrow [data-id*=kafka] path").click();
    Waits.until("the citation", () -> find("#tip").getText().contains("rvi:e152dd4289df#"));

    find("[name=crashes] [value='2']").click();
    find("[name=stall]").sendKeys("2000");

    assertThat(find(".choice").getText()).startsWith("Raft needs 5 replicas");
    assertThat(find(".sizes").getText()).contains("400 kB/s");
    assertThat(find(".asked").isDisplayed()).isFalse();
  }

  @Test
  void shouldAnswerTheAddressOfAnEarlierPage() {
    open(
        "?scenario=three-zones&round-trip=20&fsync=5&zone=1&crashes=0&disks=0&power=0&p99=22&stall=2000");

    assertThat(browser.driver().findElements(By.className("refused"))).isEmpty();
    assertThat(find(".answer-box").getText())
        .contains(
            "one of 3 zones",
            "min.insync.replicas=2",
            "Only ISR without fsync remains",
            "broker.session.timeout.ms=500");
  }

  @ParameterizedTest
  @CsvSource({"reports, runs", "review-changes, recommendation", "review-gaps, recommendation"})
  void shouldRedirectTheAnchorsOfAnEarlierPage(String earlier, String current) {
    open("?zones=1#" + earlier);

    assertThat(find(":target").getDomAttribute("id")).isEqualTo(current);
  }

  @ParameterizedTest
  @CsvSource({"390, screen, dark", "1280, screen, light", "720, print, light"})
  void shouldFitAndBeLegible(int width, String media, String scheme) {
    browser.open(PublishedReview.PAGE, width, media, scheme);

    assertThat((List<?>) script(ReportInBrowserTest.POOR_CONTRAST)).isEmpty();
    assertThat((List<?>) script(ReportLayoutTest.CLIPPED_TABLES)).isEmpty();
    assertThat((List<?>) script(ReportLayoutTest.BROKEN_NUMBERS)).isEmpty();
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
