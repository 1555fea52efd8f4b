package io.rvi.bench.upgrade;

import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.SettingWords;
import io.rvi.bench.plan.Cell;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rewords what earlier releases stored about a figure, so that all citations use the same terms.
 */
final class LegacyWording {
  private static final Map<String, String> TERMS =
      Map.ofEntries(
          Map.entry(", flush none", ", without fsync"),
          Map.entry(", flush group", ", with fsync"),
          Map.entry(", flush each", ", with fsync per request"),
          Map.entry("Replica crashes tolerated", "Crashes survived"),
          Map.entry("Crashes after which writes resumed", "Crashes survived"),
          Map.entry("Disk losses tolerated", "Disk losses survived"),
          Map.entry("follower lags", "follower is down"),
          Map.entry("followers lag", "followers are down"),
          Map.entry("the event until the next leader", "the new epoch until the next leader"),
          Map.entry("the event until the next ack", "the new leader until the next ack"),
          Map.entry("matched windows remove", "raised limits on requests in flight remove"),
          Map.entry(", matched windows", ", raised limits on requests in flight"),
          Map.entry("in slices that took turns", "measured in turns"),
          Map.entry("that one replica does not have", "that replication adds to one replica's"),
          Map.entry(" This is the baseline's.", ""),
          Map.entry("of the first crash trial", "of the first repetition's last crash trial"));

  /** The default values of JMH parameters, which are not worth showing to a reader. */
  private static final Set<String> DEFAULTS =
      Set.of("warmUpSeconds=-1", "lossRecords=50", "resumeMaxMs=5000");

  private static final Pattern METHOD = Pattern.compile(": (the (mean|least|total) [^.]*)\\.$");
  private static final Pattern LENGTH = Pattern.compile("^seconds=(\\d+)$");

  /** Matches the description that rvi's Raft backend reported when gRPC was its only transport. */
  private static final Pattern BEFORE_TCP =
      Pattern.compile("^Ratis [\\d.]+, modified by rvi(?=:|$)");

  /** Matches a ratio that hinted at its denominator, which a citation now describes in full. */
  private static final Pattern RATIO =
      Pattern.compile(
          "^(?:Settled m|M)edian append latency(.*?),? over (?:another|that|its).*?"
              + "(, raised limits on requests in flight)?,? (measured in turns|in the same repetition)");

  private static final String VERDICT =
      "A latency percentile over that of another backend, or odd over even repetitions.";

  /** Matches the cell of a theoretical cost, which names the protocol and the crashes. */
  private static final Pattern SIZED = Pattern.compile("(majority|in-sync)-w\\d+");

  private LegacyWording() {}

  /**
   * Returns a backend's stored description of its implementation, with Raft's transport if an
   * earlier release left it out.
   */
  static String implementation(String stored) {
    return BEFORE_TCP.matcher(stored).replaceFirst("$0, on gRPC");
  }

  /** Describes a backend of the earliest bundles, which store only its transport. */
  static String byTransport(String transport) {
    return transport.startsWith("gRPC over TCP, by Ratis") ? "Ratis, on gRPC" : "";
  }

  /**
   * Rewords a figure's conditions, and names the settings where they were only counted. The
   * variants of a cell share its name, so the count stays if their settings differ.
   */
  static List<String> conditions(List<String> stored, List<Cell> variants) {
    List<List<String>> settings = variants.stream().map(SettingWords::of).distinct().toList();
    return stored.stream()
        .filter(one -> !DEFAULTS.contains(one))
        .map(one -> reword(", " + one).substring(", ".length()))
        .map(one -> LENGTH.matcher(one).replaceFirst("$1 s of load"))
        .flatMap(
            one ->
                settings.size() == 1 && one.matches("\\d+ custom settings")
                    ? settings.get(0).stream()
                    : Stream.of(one))
        .toList();
  }

  /** Rewords the sentence that says what a figure is. */
  static String meaning(FigureId id, String sentence) {
    String stored = reword(sentence);
    if (stored.equals(VERDICT)) {
      return "The ratio of two append latencies ("
          + LegacyIds.group(id)
          + (id.metric().endsWith("itself") ? ", odd over even repetitions)." : ").");
    }
    String ratio =
        RATIO
            .matcher(stored)
            .replaceFirst(
                found ->
                    "The ratio of median append latencies$1, $3"
                        + (found.group(2) == null
                            ? ""
                            : ". The second design had raised limits on requests in flight"));
    if (id.experiment().equals("cost")
        && SIZED.matcher(id.cell()).matches()
        && !stored.isEmpty()
        && !stored.endsWith(").")) {
      return stored.replace(" to survive this many crashes", "").replaceFirst("\\.$", sizing(id));
    }
    return METHOD
        .matcher(ratio)
        .replaceFirst(" ($1).")
        .replace("Burst throughput over another backend's", "The ratio of burst throughputs");
  }

  private static String sizing(FigureId id) {
    String crashes = id.cell().replaceFirst(".*-w", "");
    return (id.cell().startsWith("majority") ? " (a majority protocol" : " (ISR at min ISR 1")
        + (", sized for " + crashes + (crashes.equals("1") ? " crash)." : " crashes)."));
  }

  /** Replaces the terms that earlier releases used. */
  static String reword(String stored) {
    String text = stored;
    for (Map.Entry<String, String> term : TERMS.entrySet()) {
      text = text.replace(term.getKey(), term.getValue());
    }
    return text;
  }
}
