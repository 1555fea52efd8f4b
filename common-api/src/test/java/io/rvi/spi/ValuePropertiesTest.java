package io.rvi.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Property tests of the parser for setting values, using seeded random inputs. */
final class ValuePropertiesTest {
  private static final int CASES = 3_000;
  private static final Setting<Duration> TIME = Setting.of("time", SettingType.DURATION, "1s", "");
  private static final Setting<Long> SIZE =
      Setting.of("sizeBytes", SettingType.LARGE_BYTES, "1B", "");
  private static final Setting<Long> COUNT = Setting.of("count", SettingType.LONG, "1", "");

  private final Random random = new Random(20_270_101);

  @ParameterizedTest
  @CsvSource({"us, 1", "ms, 1000", "s, 1000000", "min, 60000000", "h, 3600000000"})
  void shouldKeepTheMeaningAndTextOfEveryStandardDuration(String unit, long micros) {
    for (int i = 0; i < CASES; i++) {
      long amount = random.nextLong(1_000_000_000_000_000L) >> random.nextInt(50);
      String text = amount + pick("", " ") + unit;

      assertThat(TIME.parse(text))
          .as(text)
          .isEqualTo(Duration.ofNanos(micros * 1_000).multipliedBy(amount));
      assertThat(TIME.normalize(text)).isEqualTo(text);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ms, 1",
    "millis, 1",
    "s, 1000",
    "seconds, 1000",
    "m, 60000",
    "hr, 3600000",
    "d, 86400000"
  })
  void shouldReadDecimalDurationsExactly(String unit, long millis) {
    for (int i = 0; i < CASES; i++) {
      long thousandths = random.nextInt(10_000_000);
      String text = retype(BigDecimal.valueOf(thousandths, 3), unit);
      Duration expected = Duration.ofNanos(thousandths * millis * 1_000);

      assertThat(TIME.parse(text)).as(text).isEqualTo(expected);
      assertThat(TIME.parse(TIME.normalize(text))).as(text).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @CsvSource({"'', 0", "B, 0", "KiB, 10", "MiB, 20", "GiB, 30", "TiB, 40"})
  void shouldReadEverySizeInEveryUnit(String unit, int shift) {
    for (int i = 0; i < CASES; i++) {
      long bytes = random.nextLong() >>> random.nextInt(1, 64);
      String text = retype(BigDecimal.valueOf(bytes).divide(BigDecimal.valueOf(1L << shift)), unit);

      assertThat(SIZE.parse(text)).as(text).isEqualTo(bytes);
      assertThat(SIZE.parse(SIZE.normalize(text))).as(text).isEqualTo(bytes);
    }
  }

  @Test
  void shouldReadEveryLongWithUnderscores() {
    for (int i = 0; i < CASES; i++) {
      long value = random.nextLong() >> random.nextInt(64);
      String text = String.format(Locale.ROOT, "%,d", value).replace(',', '_');

      assertThat(COUNT.normalize(text)).isEqualTo(Long.toString(value));
    }
  }

  @Test
  void shouldNormalizeAnyTextWithoutChangingItsValueOrRejectItByKey() {
    List<Setting<?>> settings = new ArrayList<>(CommonSettings.all());
    settings.addAll(List.of(TIME, SIZE, COUNT));
    int accepted = 0;
    for (int i = 0; i < 10 * CASES; i++) {
      StringBuilder digits = new StringBuilder();
      for (int n = random.nextInt(4); n >= 0; n--) {
        digits.append(pick("0", "1", "25", "999999999", ".", "_", ",", "-", "+", "e", "e99", " "));
      }
      String text = digits + pick("", "", "ms", "H", "ns", "B", "kb", "TiB", "%");
      Setting<?> setting = settings.get(random.nextInt(settings.size()));
      Object value;
      try {
        value = setting.parse(text);
      } catch (SettingException e) {
        assertThat(e).hasMessageContainingAll(setting.key(), text);
        continue;
      }
      accepted++;
      String normal = setting.normalize(text);
      assertThat(value).as(text).isEqualTo(setting.parse(normal));
      assertThat(setting.normalize(normal)).as(text).isEqualTo(normal);
    }
    assertThat(accepted).isGreaterThan(300);
  }

  private String retype(BigDecimal amount, String unit) {
    return pick("", " ", "+")
        + amount.toPlainString()
        + pick("", " ", "\u00a0")
        + pick(unit, unit.toUpperCase(Locale.ROOT), unit.toLowerCase(Locale.ROOT));
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
