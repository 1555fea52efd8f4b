package io.rvi.bench.fault;

import io.rvi.bench.lab.ClusterSpec;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A sequence of faults, timed from the start of a load.
 *
 * @param entries the faults in chronological order; each is healed before the next begins
 * @param seed the random seed for choosing among equally eligible targets
 */
public record FaultSchedule(List<Entry> entries, long seed) {
  private static final String FAULTS = "faults";
  private static final String FAULT = "fault";
  private static final String AT = "at";
  private static final String FOR = "for";

  /** A random fault lasts from 10% to 40% of the average interval between faults. */
  private static final int TENTHS_MIN = 1;

  private static final int TENTHS_MAX = 4;
  private static final int TENTHS = 10;

  /** Sorts the entries by time, and rejects overlapping faults. */
  public FaultSchedule {
    entries = entries.stream().sorted(Comparator.comparing(Entry::at)).toList();
    for (int i = 1; i < entries.size(); i++) {
      Entry before = entries.get(i - 1);
      Entry after = entries.get(i);
      if (after.at().compareTo(before.at().plus(before.lasting())) < 0) {
        throw new SettingException(
            FAULTS, before.toText() + " is not healed when " + after.toText() + " begins; move it");
      }
    }
  }

  /**
   * A scheduled fault.
   *
   * @param at the time since the start of the load
   * @param lasting the time until it is healed
   * @param key the entry's configuration key, for messages
   */
  public record Entry(Duration at, Duration lasting, FaultSpec spec, String key) {
    /** An entry that does not come from a configuration. */
    public Entry(Duration at, Duration lasting, FaultSpec spec) {
      this(at, lasting, spec, FAULTS);
    }

    public Entry {
      if (at.isNegative() || lasting.isNegative()) {
        throw new IllegalArgumentException("fault times must not be negative: " + spec.toText());
      }
    }

    /** Formats the entry on one line, such as {@code 5000ms 3000ms kill aim=leader}. */
    public String toText() {
      return at.toMillis() + "ms " + lasting.toMillis() + "ms " + spec.toText();
    }
  }

  /** The schedule as lines of text. Equal schedules have equal text. */
  public String toText() {
    StringBuilder text = new StringBuilder("seed " + seed + "\n");
    entries.forEach(entry -> text.append(entry.toText()).append('\n'));
    return text.toString();
  }

  /** Returns a copy with another seed for choosing targets. */
  public FaultSchedule withSeed(long changed) {
    return new FaultSchedule(entries, changed);
  }

  /** Returns the time from the start of the load until the last fault is healed. */
  public Duration length() {
    return entries.isEmpty()
        ? Duration.ZERO
        : entries.get(entries.size() - 1).at().plus(entries.get(entries.size() - 1).lasting());
  }

  /** Whether the schedule contains a disk fault. Disk faults need loop-mounted volumes. */
  public boolean needsVolumes() {
    return entries.stream()
        .flatMap(entry -> FaultKind.of(entry.spec().kind()).stream())
        .anyMatch(FaultKind::needsVolume);
  }

  /**
   * Returns an error that names the first entry and key that the cluster does not support, or empty
   * if it supports them all.
   */
  public Optional<SettingException> unavailable(ClusterSpec cluster) {
    return entries.stream()
        .flatMap(entry -> FaultKind.unavailable(entry.key(), entry.spec(), cluster).stream())
        .findFirst();
  }

  /**
   * Reads the {@code faults:} list of a configuration. Each entry is a map with {@code fault} (the
   * kind), {@code at} (the time since the load's start), {@code for} (the time until it is healed)
   * and the kind's own parameters.
   *
   * @param list the parsed list; null is treated as an empty list
   * @param seed the random seed for choosing among equally eligible targets
   * @throws SettingException naming the invalid entry and key, and the closest valid name
   */
  public static FaultSchedule parse(@org.jspecify.annotations.Nullable Object list, long seed) {
    if (list == null) {
      return new FaultSchedule(List.of(), seed);
    }
    if (!(list instanceof List<?> items)) {
      throw new SettingException(
          FAULTS, "expected a list, as in: faults: [{fault: kill, at: 5s, for: 3s}]");
    }
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      entries.add(entry(FAULTS + "[" + i + "]", items.get(i)));
    }
    return new FaultSchedule(entries, seed);
  }

  private static Entry entry(String key, @org.jspecify.annotations.Nullable Object item) {
    if (!(item instanceof Map<?, ?> map)) {
      throw new SettingException(
          key, "expected a map, as in {fault: kill, at: 5s, for: 3s, aim: leader}");
    }
    Map<String, String> texts = new TreeMap<>();
    map.forEach((name, value) -> texts.put(String.valueOf(name), String.valueOf(value)));
    String name = required(key, FAULT, texts);
    FaultKind kind =
        FaultKind.of(name)
            .orElseThrow(
                () ->
                    new SettingException(
                        key + "." + FAULT,
                        "no fault \""
                            + name
                            + "\""
                            + Settings.suggestion(name, FaultKind.texts())));
    Duration at = duration(key, AT, texts);
    Duration lasting = duration(key, FOR, texts);
    for (String given : texts.keySet()) {
      if (!kind.parameterNames().contains(given)) {
        List<String> known = new ArrayList<>(List.of(FAULT, AT, FOR));
        known.addAll(kind.parameterNames());
        throw new SettingException(
            key + "." + given,
            "fault " + name + " has no such key" + Settings.suggestion(given, known));
      }
    }
    FaultSpec spec = new FaultSpec(name, texts);
    try {
      kind.make(spec.parameters());
    } catch (IllegalArgumentException e) {
      throw new SettingException(key, String.valueOf(e.getMessage()));
    }
    return new Entry(at, lasting, spec, key);
  }

  private static String required(String key, String name, Map<String, String> texts) {
    String text = texts.remove(name);
    if (text == null) {
      throw new SettingException(key, "the key \"" + name + "\" is missing");
    }
    return text;
  }

  private static Duration duration(String key, String name, Map<String, String> texts) {
    String text = required(key, name, texts);
    try {
      return SettingType.DURATION.parse(text);
    } catch (IllegalArgumentException e) {
      throw new SettingException(
          key + "." + name, "\"" + text + "\" is not a duration with its unit, such as 5s");
    }
  }

  /**
   * Generates a random schedule. It divides the load into equal parts, and places one fault in
   * every part except the last. The same arguments give the same schedule.
   *
   * @param menu the faults to choose from; not empty
   * @param length the duration of the load
   */
  public static FaultSchedule random(long seed, List<FaultSpec> menu, int faults, Duration length) {
    SplittableRandom random = new SplittableRandom(seed);
    long partMs = length.toMillis() / (faults + 1);
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < faults; i++) {
      long lastingMs = partMs * random.nextInt(TENTHS_MIN, TENTHS_MAX + 1) / TENTHS;
      long atMs = i * partMs + random.nextLong(Math.max(1, partMs - lastingMs));
      FaultSpec spec = menu.get(random.nextInt(menu.size()));
      entries.add(new Entry(Duration.ofMillis(atMs), Duration.ofMillis(lastingMs), spec));
    }
    return new FaultSchedule(entries, random.nextLong());
  }
}
