package io.rvi.bench.config;

import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says what to write instead of an unknown key. */
public final class KeyHints {
  /**
   * Maps keys of Kafka and the OpenMessaging Benchmark, in lower case and without separators, to
   * the nearest rvi keys. The foreign keys are not accepted as aliases, because their meanings
   * differ slightly. For example, {@code batch.size} counts record headers.
   */
  private static final Map<String, String> OTHER_TOOLS =
      Map.of(
          "(message|record)size", "recordBytes",
          "producerrate|throughput", "ratePerSecond",
          "(default)?replicationfactor", "replicas",
          "testdurationminutes", "duration",
          "warmupdurationminutes", "warmup",
          "batchsize", "batchBytes",
          "buffermemory", "pendingBytes",
          "maxinflightrequestsperconnection", "inFlight",
          "deliverytimeoutms", "request.deadline",
          "(log)?flush(interval)?(messages|ms)|(use|with|no)?(f|fdata)?sync", "flush");

  private static final Pattern MIN_ISR =
      Pattern.compile("(isr|kafka)?min(imum)?(isrs?|insync(replicas)?)");

  /**
   * The advice on which flush value to choose. It is needed because users expect an on/off switch
   * for fsync, and the names of the flush classes do not mention fsync.
   */
  public static final String FLUSH_VALUES = "group to run with fsync, or none to run without it";

  private static final Pattern RATIS =
      Pattern.compile("(?:raft\\.)?(raft\\.(?:server|client|netty|rpc)\\.(?:.*\\.)?)(.*)");

  private static final String MEANT = "; did you mean ";

  private KeyHints() {}

  /** Returns what to do about a removed key or its variable, or empty for any other name. */
  static Optional<String> removal(String typed) {
    return List.of("jmh", KeyNames.variable("jmh")).contains(typed)
        ? Optional.of("no such key; remove it, and run the benchmark with rvi jmh AppendLatency")
        : Settings.removal(typed);
  }

  static String complaint(String typed, KeyNames names, String otherwise) {
    Set<String> keys = names.all().keySet();
    List<String> rivals = names.candidates(typed).stream().map(KeyNames.Match::key).toList();
    if (!rivals.isEmpty()) {
      return "is ambiguous; write " + String.join(" or ", rivals);
    }
    Optional<String> remedy = removal(typed);
    if (remedy.isPresent()) {
      return remedy.get();
    }
    Matcher ratis = RATIS.matcher(typed);
    if (ratis.matches()) {
      // Compare only the last part of the key. Ratis keys share long prefixes, so a small edit
      // distance between whole keys means little.
      String parent = "raft." + ratis.group(1);
      List<String> siblings =
          keys.stream()
              .filter(key -> key.startsWith(parent))
              .map(key -> key.substring(parent.length()))
              .toList();
      return "this Ratis key is not offered"
          + near(ratis.group(2), siblings)
              .map(hint -> hint.replace(MEANT, MEANT + parent))
              .orElse(typed.contains("flush") ? "; see flush" : "; " + otherwise);
    }
    return "no such key" + hint(typed, names).orElse("; " + otherwise);
  }

  /**
   * Returns a suggestion of the key that was probably meant, to be appended to an error message.
   * Returns empty if no key is similar.
   */
  static Optional<String> hint(String typed, KeyNames names) {
    UnaryOperator<String> shown =
        typed.startsWith(KeyNames.VARIABLE_PREFIX) ? KeyNames::variable : key -> key;
    List<String> known = names.all().keySet().stream().map(shown).toList();
    return synonyms(typed)
        .filter(key -> !names.candidates(key).isEmpty())
        .map(
            key ->
                MEANT
                    + shown.apply(key)
                    + (key.equals("flush") ? "? Set it to " + FLUSH_VALUES : "?"))
        .findFirst()
        .or(() -> near(typed, known))
        .or(() -> completion(typed, known))
        .or(() -> near(typed, names.all().values().stream().map(Setting::key).toList()));
  }

  /** Returns the rvi keys that correspond to a name from another tool or from common usage. */
  public static Stream<String> synonyms(String typed) {
    String folded = KeyNames.fold(typed);
    Matcher minIsr = MIN_ISR.matcher(folded);
    if (minIsr.matches()) {
      String prefix = minIsr.group(1) == null ? "" : minIsr.group(1) + ".";
      // Offer both names, because a scenario file for rvi predict has only minInSync.
      return Stream.of(prefix + "min.insync.replicas", "minInSync");
    }
    return OTHER_TOOLS.entrySet().stream()
        .filter(other -> folded.matches("(isr|raft)?(" + other.getKey() + ")"))
        .map(Map.Entry::getValue);
  }

  private static Optional<String> near(String typed, List<String> keys) {
    return Optional.of(Settings.suggestion(typed, keys)).filter(hint -> hint.startsWith(MEANT));
  }

  private static Optional<String> completion(String typed, List<String> keys) {
    return keys.stream()
        .filter(key -> key.startsWith(typed))
        .findFirst()
        .map(key -> MEANT + key + "?");
  }
}
