package io.rvi.bench.config;

import io.rvi.bench.fault.FaultSchedule;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Declares and parses the key {@code faults}, whose schedule is a part of every configuration. */
public final class FaultsKey {
  public static final Setting<String> KEY =
      Setting.of(
          "faults",
          KeyChecks.grammar("a list of faults"),
          "[]",
          "Faults to inject under load, as a YAML list: [{fault: kill, at: 2s, for: 3s,"
              + " aim: leader}].");

  private static final Duration LENGTH_MAX = Duration.ofDays(365);

  private FaultsKey() {}

  /**
   * Parses the schedule, which is not yet seeded. If the text is invalid, reports the problem and
   * returns an empty schedule.
   */
  public static FaultSchedule read(String text, Origin origin, Problems problems) {
    String key = KEY.key();
    String tooLong = "a time is too large; the limit is " + LENGTH_MAX.toDays() + " days";
    try {
      FaultSchedule schedule = FaultSchedule.parse(plain(YamlReader.read(text), ""), 0);
      if (schedule.length().compareTo(LENGTH_MAX) <= 0) {
        return schedule;
      }
      problems.add(key, origin, tooLong);
    } catch (SettingException e) {
      problems.add(e.key(), origin, e.complaint());
    } catch (IllegalArgumentException e) {
      problems.add(key, origin, String.valueOf(e.getMessage()));
    } catch (ArithmeticException e) {
      problems.add(key, origin, tooLong);
    }
    return new FaultSchedule(List.of(), 0);
  }

  /** Converts a YAML node to lists, maps and strings, with keys and names in lower case. */
  private static @Nullable Object plain(YamlNode node, String key) {
    if (node instanceof YamlNode.Sequence sequence) {
      List<@Nullable Object> items = new ArrayList<>();
      sequence.items().forEach(item -> items.add(plain(item, key)));
      return items;
    }
    if (node instanceof YamlNode.Mapping mapping) {
      Map<String, String> texts = new HashMap<>();
      for (YamlNode.Entry entry : mapping.entries()) {
        String name = SettingType.NAME.parse(entry.key());
        if (texts.put(name, String.valueOf(plain(entry.value(), name))) != null) {
          throw new IllegalArgumentException(name + " is given twice in one fault; remove one");
        }
      }
      return texts;
    }
    if (node instanceof YamlNode.Scalar scalar) {
      return key.matches("fault|aim|to|style")
          ? SettingType.NAME.parse(scalar.text())
          : scalar.text();
    }
    return null;
  }
}
