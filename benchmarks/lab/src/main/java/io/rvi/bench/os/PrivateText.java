package io.rvi.bench.os;

import io.rvi.spi.LogBackend;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes what {@link Shareable} does not admit from text that others compose, such as errors and
 * the logs and files of servers. The values are global, because any message on any thread may quote
 * one. Never apply this to stored data: a user may be called "raft".
 */
public final class PrivateText {
  /** A shorter name would match ordinary words, and identifies nobody. */
  private static final int LENGTH_MIN = 3;

  /** These identify nobody either, and rvi's own text is full of them. */
  private static final Set<String> COMMON_NAMES =
      Set.of(
          "root",
          "isr",
          "raft",
          "ratis",
          "kafka",
          "etcd",
          "zookeeper",
          "mysql",
          "localhost",
          "127.0.0.1");

  private static final Map<String, String> STAND_INS = new ConcurrentHashMap<>();

  /** The keys of withheld settings. A server may escape their values beyond recognition. */
  private static final Set<String> KEYS = ConcurrentHashMap.newKeySet();

  private static final String HOST = hostName();

  static {
    // These stand-ins have no brackets, so that a path that contains one is still one path.
    STAND_INS.put(HOST, "$HOSTNAME");
    ProcessHandle.current().info().user().ifPresent(user -> STAND_INS.put(user, "$USER"));

    ManagementFactory.getRuntimeMXBean().getInputArguments().forEach(PrivateText::addJvmFlag);
  }

  private PrivateText() {}

  /** Asks the kernel, because Java would wait for a name server. */
  private static String hostName() {
    Path file = Path.of("/proc/sys/kernel/hostname");
    try {
      return Files.isReadable(file) ? Files.readString(file).strip() : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Withholds a value, and each of its items if it is a list. */
  private static void add(String value) {
    Stream.concat(Stream.of(value), Stream.of(value.split(",", -1)).map(String::strip))
        .filter(text -> !Shareable.isPlain(text))
        .forEach(text -> STAND_INS.putIfAbsent(text, Secrets.HIDDEN));
  }

  /** Withholds a ZooKeeper connect string, and the name of each host in it. */
  public static void addEnsemble(String connect) {
    add(connect);
    add(connect.replaceAll(":\\d+(/.*)?(?=,|$)", ""));
  }

  /** Withholds those of a backend's settings that may not be stored. */
  public static void addSettings(LogBackend backend, Map<String, String> settings) {
    settings.forEach(
        (key, text) -> {
          if (!Shareable.admits(backend, key, text)) {
            KEYS.add(key);
            add(text);
          }
        });
  }

  /** Withholds the value of a JVM flag, unless it may be stored. */
  public static void addJvmFlag(String flag) {
    String stored = Shareable.jvmFlag(flag);
    if (!stored.equals(flag)) {
      STAND_INS.put(flag, stored);
      add(flag.substring(stored.length() - Secrets.HIDDEN.length()));
    }
  }

  /** Replaces the withheld values in a text, and each key of {@code more} with its value. */
  public static String redact(String text, Map<String, String> more) {
    Map<String, String> standIns = new HashMap<>(STAND_INS);
    standIns.putAll(more);
    String rest = text;
    for (String key : KEYS) {
      rest =
          rest.replaceAll(
              "(?m)^(\\h*+" + Pattern.quote(key) + "\\h*+=\\h*+).+", "$1" + Secrets.HIDDEN);
    }
    // The longest match wins, because a run's directory contains its host's root and address.
    String any =
        standIns.keySet().stream()
            .filter(one -> one.length() >= LENGTH_MIN && !COMMON_NAMES.contains(one))
            .filter(text::contains)
            .sorted(Comparator.comparing(String::length).reversed())
            .map(PrivateText::asWord)
            .collect(Collectors.joining("|"));
    return any.isEmpty()
        ? rest
        : Pattern.compile(any)
            .matcher(rest)
            .replaceAll(
                found ->
                    Matcher.quoteReplacement(standIns.getOrDefault(found.group(), "$HOSTNAME")));
  }

  /** Matches a text unless it is part of a longer name. This machine's name takes its domain. */
  private static String asWord(String text) {
    return (Character.isLetterOrDigit(text.charAt(0)) ? "(?<!\\p{Alnum}\\.?)" : "")
        + Pattern.quote(text)
        + (text.equals(HOST) ? "(?:\\.\\p{Alpha}[\\w-]*+)*+" : "")
        + (text.endsWith("/") ? "" : "(?!\\p{Alnum})");
  }
}
