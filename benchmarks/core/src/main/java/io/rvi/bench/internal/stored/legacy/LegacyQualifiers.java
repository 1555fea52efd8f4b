package io.rvi.bench.internal.stored.legacy;

import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.internal.stored.meaning.Qualifiers;
import io.rvi.bench.internal.stored.plan.Rules;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses the warnings and notes of bundles that store no {@link Qualifiers}. A warning on a whole
 * decision table is called a stamp, and a warning on a row or figure is called a mark.
 */
public final class LegacyQualifiers {
  private static final Pattern POOLED = Pattern.compile("pooled over (\\d+) operations");

  private static final Pattern MARK_OR_NUMBER =
      Pattern.compile(
          Stream.of(Mark.values())
              .map(mark -> mark.name().replace("_", "[ _]"))
              .sorted(Comparator.comparingInt(String::length).reversed())
              .collect(Collectors.joining("|", "", "|PREVIEW|(?<!\\w)-?\\d+(\\.\\d+)?")));

  private LegacyQualifiers() {}

  /** Infers the qualifiers from the text of a decision table and its figures. */
  public static Qualifiers of(DecisionTable table, List<CitedFigure> figures, boolean coldJvms) {
    Map<String, List<Mark>> marks = new HashMap<>();
    table.rows().stream()
        .filter(row -> !row.marks().isEmpty())
        .forEach(row -> marks.put(row.cell(), marks(row.marks())));
    Map<String, Long> pooled = new HashMap<>();
    for (CitedFigure figure : figures) {
      Matcher note = POOLED.matcher(figure.note());
      if (note.lookingAt()) {
        pooled.put(figure.id().toString(), Long.valueOf(note.group(1)));
      }
    }
    return new Qualifiers(
        Qualifiers.VERSION,
        table.stamp().startsWith(DecisionTable.PREVIEW),
        coldJvms,
        0,
        marks,
        pooled);
  }

  /**
   * Parses the marks of a row. Released versions store each mark as its label, which never changes,
   * followed by any evidence.
   */
  public static List<Mark> marks(List<String> texts) {
    return texts.stream()
        .flatMap(
            text ->
                Stream.of(Mark.values()).filter(mark -> text.split(":", 2)[0].equals(mark.label())))
        .distinct()
        .toList();
  }

  /**
   * Selects the figures whose method later runs replaced. Until rules version 14, a follower's
   * power loss raced with the leader's crash, so chance decided what was lost.
   */
  public static Predicate<CitedFigure> superseded(Rules rules) {
    return figure ->
        !rules.ordersFailures()
            && figure.id().experiment().equals("durability")
            && figure.id().metric().startsWith("acker-with-laggards.");
  }

  /** Extracts the marks and numbers from a sentence, in order. */
  public static List<String> evidence(String sentence) {
    return MARK_OR_NUMBER.matcher(sentence).results().map(MatchResult::group).toList();
  }

  /**
   * Whether a plan's list of differences between backends mentions the setting with this key. Each
   * difference is a sentence that starts with the setting's key.
   */
  public static boolean differsIn(List<String> differences, String key) {
    return differences.stream().anyMatch(one -> one.startsWith(key + " "));
  }
}
