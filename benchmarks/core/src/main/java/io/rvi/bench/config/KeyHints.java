package io.rvi.bench.config;

import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says what to write instead of an unknown key. */
public final class KeyHints {
  /**
   * Other names for one of rvi's keys.
   *
   * @param names a pattern of names in lower case and without separators
   * @param advice what follows the suggestion, if the value does not simply carry over
   */
  private record Synonym(String names, String key, String advice) {
    Synonym(String names, String key) {
      this(names, key, "");
    }
  }

  /**
   * The advice on which flush value to choose. It is needed because users expect an on/off switch
   * for fsync, and the names of the flush classes do not mention fsync.
   */
  public static final String FLUSH_VALUES = "group to run with fsync, or none to run without it";

  /**
   * The names that Kafka, the OpenMessaging Benchmark and common usage have for rvi's keys. They
   * are not accepted as aliases, because their meanings differ slightly. For example, {@code
   * batch.size} counts record headers.
   */
  private static final List<Synonym> SYNONYMS =
      List.of(
          new Synonym("(message|record)size", "recordBytes"),
          new Synonym("producerrate|throughput", "ratePerSecond"),
          new Synonym("(default)?replicationfactor", "replicas"),
          new Synonym("testdurationminutes", "duration"),
          new Synonym("warmupdurationminutes", "warmup"),
          new Synonym("batchsize", "batchBytes"),
          new Synonym("buffermemory", "pendingBytes"),
          new Synonym("maxinflightrequestsperconnection", "inFlight"),
          new Synonym("deliverytimeoutms", "request.deadline"),
          new Synonym(
              "(log)?flush(interval)?messages",
              "flush",
              " For the value 1, set it to group, which runs with fsync. For a higher value, set it"
                  + " to none, because Kafka then acknowledges records before it syncs them"),
          new Synonym(
              "(log)?flush(interval)?ms",
              "flush",
              " Set it to none, because Kafka acknowledges records before a timer syncs them. To"
                  + " run with fsync, set it to group"),
          new Synonym(
              "(use|with|no)?(f|fdata)?sync",
              "flush",
              " Set it to " + FLUSH_VALUES + ". To make each fsync slower, set fsyncDelay"),
          new Synonym(
              "((f|fdata)?sync|flush|disk|storage)(delay|latency|time|cost)(ms)?|fsyncms",
              "fsyncDelay"),
          new Synonym(
              "(link|net(work)?|node|(inter|cross)?(zone|az|region))?(rtt|ping|roundtrip(time)?)(ms)?"
                  + "|network",
              "roundTrip"),
          new Synonym(
              "(link|net(work)?|oneway|(inter|cross)?(zone|az|region))?(latency|delay)(ms)?",
              "roundTrip",
              " It is the network's delay there and back. The latency limit to meet is p99"),
          new Synonym(
              "((latency|p99)?sl[ao]|(max|target)(p99|latency)(latency)?|(latency)?p99(latency)?"
                  + "|(p99|latency)(latency)?(limit|max|target|budget|goal))(ms)?",
              "p99"));

  private static final Pattern MIN_ISR =
      Pattern.compile("(isr|kafka)?min(imum)?(isrs?|insync(replicas)?)");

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
    Optional<String> remedy = removal(typed).or(() -> ForeignKeys.advice(typed));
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
        .map(key -> MEANT + shown.apply(key) + "?" + advice(typed))
        .findFirst()
        .or(() -> misspelling(typed, known))
        .or(() -> completion(typed, known))
        .or(() -> misspelling(typed, names.all().values().stream().map(Setting::key).toList()));
  }

  /** Returns the rvi keys that correspond to a name from another tool or from common usage. */
  public static Stream<String> synonyms(String typed) {
    Matcher minIsr = MIN_ISR.matcher(KeyNames.fold(typed));
    if (minIsr.matches()) {
      String prefix = minIsr.group(1) == null ? "" : minIsr.group(1) + ".";
      // Offer both names, because a scenario file for rvi predict has only minInSync.
      return Stream.of(prefix + "min.insync.replicas", "minInSync");
    }
    return matching(typed).map(Synonym::key);
  }

  /** Whether a key is answered with advice, even if a product has a key of that name. */
  public static boolean hasAdvice(String typed) {
    return synonyms(typed).findAny().isPresent() || ForeignKeys.advice(typed).isPresent();
  }

  private static String advice(String typed) {
    return matching(typed).map(Synonym::advice).findFirst().orElse("");
  }

  private static Stream<Synonym> matching(String typed) {
    String folded = KeyNames.fold(typed);
    return SYNONYMS.stream().filter(one -> folded.matches("(isr|raft)?(" + one.names() + ")"));
  }

  /**
   * Suggests a key of similar spelling. A key of dotted words must be similar in each word, because
   * Kafka's keys often differ in only one, and its list of them may not be installed.
   */
  private static Optional<String> misspelling(String typed, List<String> keys) {
    List<String> words = words(typed.replaceFirst("^(isr|raft)\\.", ""));
    return near(
        typed,
        keys.stream()
            .filter(
                key ->
                    !typed.contains(".") || words.stream().allMatch(word -> resembles(word, key)))
            .toList());
  }

  private static boolean resembles(String word, String key) {
    // Min and max are two letters apart, but are no slip for each other.
    return KeyNames.fold(key).contains(word)
        || (!word.matches("min|max") && near(word, words(key)).isPresent());
  }

  private static List<String> words(String key) {
    return Stream.of(key.split("\\.|(?<=[a-z])(?=[A-Z])", -1)).map(KeyNames::fold).toList();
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
