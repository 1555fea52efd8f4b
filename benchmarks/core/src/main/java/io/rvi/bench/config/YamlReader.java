package io.rvi.bench.config;

import io.rvi.bench.config.YamlNode.Empty;
import io.rvi.bench.config.YamlNode.Entry;
import io.rvi.bench.config.YamlNode.Mapping;
import io.rvi.bench.config.YamlNode.Scalar;
import io.rvi.bench.config.YamlNode.Sequence;
import io.rvi.bench.os.Secrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Reads one YAML or JSON document. It builds the tree from SnakeYAML's events, because the
 * library's composer does not limit the nesting depth or the expanded size of aliases.
 */
public final class YamlReader {
  private static final int DEPTH_MAX = 32;
  private static final int KEY_LENGTH_MAX = 200;

  /** The limit on the total number of characters that aliases expand to. */
  private static final int EXPANDED_MAX = 1 << 20;

  /**
   * Matches a template placeholder of Jinja, Helm or a similar tool outside quotes and comments.
   */
  private static final Pattern PLACEHOLDER = Pattern.compile("^[^#'\"]*\\{[{%]");

  private static final String UNFILLED =
      "has an unfilled template placeholder; replace it with a value, or render the template";

  private static final String QUOTE_SECRET =
      "check the indentation, and put the secret value in single quotes";

  /** Patterns of common mistakes, each with a remedy that is clearer than the parser's error. */
  private static final List<Map.Entry<Pattern, String>> MISTAKES =
      List.of(
          Map.entry(PLACEHOLDER, UNFILLED),
          Map.entry(Pattern.compile("^```"), "remove the Markdown code fence"),
          Map.entry(Pattern.compile("^[^#]*\\xA0"), "replace the no-break space with a space"),
          Map.entry(
              Pattern.compile("^\\s*[\\w.-]++(\\s*=|:\\S)"),
              "write key: value, with a colon and a space"));

  private final String source;
  private final Iterator<Event> events;
  private final Map<String, YamlNode> anchors = new HashMap<>();
  private int expanded;
  private int line = 1;

  private YamlReader(String text) {
    source = text;
    // Buffer the whole text. With a smaller buffer, scanning a long scalar takes quadratic time.
    LoadSettings settings = LoadSettings.builder().setBufferSize(text.length() + 2).build();
    // JSON may be indented with tabs, which SnakeYAML rejects.
    String spaced = text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text;
    events = new Parse(settings).parseString(spaced).iterator();
  }

  /**
   * Returns the top-level entries of a file. If the file is invalid, throws a {@link
   * ConfigException} that names the file and the line.
   */
  public static List<Entry> entries(ConfigFile file) {
    String text = file.text();
    try {
      YamlNode root = read(text);
      if (root instanceof Empty) {
        return List.of();
      }
      if (root instanceof Mapping mapping) {
        return mapping.entries();
      }
      throw new IllegalArgumentException(
          findMistake(text, Integer.MAX_VALUE)
              .orElse("expected keys with values, such as \"replicas: 3\""));
    } catch (IllegalArgumentException e) {
      throw new ConfigException("file " + file.path() + ": " + e.getMessage());
    }
  }

  /**
   * Parses a text. If it is invalid, throws an {@link IllegalArgumentException} that names the line
   * and the cause.
   */
  public static YamlNode read(String text) {
    try {
      return new YamlReader(text).document();
    } catch (MarkedYamlEngineException e) {
      throw new IllegalArgumentException(explain(text, e), e);
    } catch (ReaderException e) {
      int line = lineAfter(text.substring(0, Math.max(0, text.indexOf(e.getCodePoint()))));
      throw new IllegalArgumentException(
          "line " + line + " has a control character; remove it, or save the file as UTF-8", e);
    } catch (YamlEngineException e) {
      throw new IllegalArgumentException("not YAML: " + e.getMessage(), e);
    }
  }

  private static int lineAfter(String start) {
    return (int) (start + ".").lines().count();
  }

  private static String explain(String text, MarkedYamlEngineException e) {
    int line = lineOf(e.getProblemMark());
    String at = "not YAML at line " + line + ": ";
    if (lineAt(text, line).contains("\t") && e.getProblem().contains("TAB")) {
      return at + "replace the tab with spaces";
    }
    if (hasSecret(text, line)) {
      // Omit the parser's own message, because it may quote a part of the secret.
      return findMistake(text, line).orElse(at + QUOTE_SECRET);
    }
    String context =
        e.getContextMark().isPresent() && lineOf(e.getContextMark()) != line
            ? " (" + e.getContext() + " from line " + lineOf(e.getContextMark()) + ")"
            : "";
    return findMistake(text, line)
        .orElse(at + e.getProblem() + context + "; check indentation, brackets and quotes");
  }

  private static Optional<String> findMistake(String text, int lastLine) {
    List<String> lines = text.lines().limit(lastLine).toList();
    for (int i = 0; i < lines.size(); i++) {
      for (Map.Entry<Pattern, String> mistake : MISTAKES) {
        if (mistake.getKey().matcher(lines.get(i)).find()) {
          return Optional.of("line " + (i + 1) + ": " + mistake.getValue());
        }
      }
    }
    return Optional.empty();
  }

  private static boolean hasSecret(String text, int line) {
    String written = lineAt(text, line);
    return !Secrets.inSource(written).equals(written);
  }

  private static String lineAt(String text, int line) {
    return text.lines().skip(line - 1).findFirst().orElse("");
  }

  private static int lineOf(Optional<Mark> mark) {
    return mark.map(Mark::getLine).orElse(0) + 1;
  }

  private YamlNode document() {
    YamlNode root = new Empty();
    while (events.hasNext()) {
      if (events.next() instanceof NodeEvent start) {
        YamlNode next = node(start, 0);
        if (root instanceof Empty) {
          root = next;
        } else if (!(next instanceof Empty)) {
          line = lineOf(start.getStartMark());
          throw error("only one document per file is allowed; remove the --- or split the file");
        }
      }
    }
    return root;
  }

  private YamlNode node(Event start, int depth) {
    line = lineOf(start.getStartMark());
    checkLimits(depth);
    if (start instanceof AliasEvent alias) {
      String name = alias.getAlias().getValue();
      YamlNode target = anchors.get(name);
      if (target == null) {
        throw error(
            hasSecret(source, line)
                ? QUOTE_SECRET
                : "no complete &" + name + " precedes *" + name + "; add it or quote the value");
      }
      expand(target, depth);
      return target;
    }
    YamlNode node;
    if (start instanceof ScalarEvent scalar) {
      node = scalar(scalar);
    } else {
      node = start instanceof SequenceStartEvent ? sequence(depth + 1) : mapping(depth + 1);
    }
    ((NodeEvent) start).getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), node));
    return node;
  }

  private static YamlNode scalar(ScalarEvent event) {
    String text = event.getValue();
    String tag = event.getTag().orElse("");
    if (tag.endsWith(":int") && text.matches("[+-]?0(x\\p{XDigit}{1,16}|o[0-7]{1,21})")) {
      return new Scalar(Long.decode(text.replace("o", "")).toString());
    }
    boolean empty = event.isPlain() && tag.isEmpty() && text.matches("(null|~)?");
    return empty ? new Empty() : new Scalar(text);
  }

  private YamlNode sequence(int depth) {
    List<YamlNode> items = new ArrayList<>();
    for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
      items.add(node(next, depth));
    }
    return new Sequence(items);
  }

  private YamlNode mapping(int depth) {
    Map<String, Entry> entries = new LinkedHashMap<>();
    for (Event next = events.next(); !(next instanceof CollectionEndEvent); next = events.next()) {
      if (!(node(next, depth) instanceof Scalar key) || key.text().length() > KEY_LENGTH_MAX) {
        throw error(
            PLACEHOLDER.matcher(lineAt(source, line)).find()
                ? UNFILLED
                : "a key must be a name of at most " + KEY_LENGTH_MAX + " characters");
      }
      Entry first = entries.get(key.text());
      if (first != null) {
        String name = Secrets.inSource(key.text());
        throw error(name + " is given twice; remove it here or on line " + first.line());
      }
      int keyLine = line;
      entries.put(key.text(), new Entry(key.text(), keyLine, node(events.next(), depth)));
    }
    Entry merge = entries.remove("<<");
    if (merge != null) {
      line = merge.line();
      merge(merge.value(), entries);
    }
    return new Mapping(List.copyOf(entries.values()));
  }

  /**
   * Applies a YAML merge key. A block's own keys win over merged ones, and earlier merged blocks
   * win over later ones.
   */
  private void merge(YamlNode source, Map<String, Entry> entries) {
    if (source instanceof Mapping mapping) {
      mapping.entries().forEach(entry -> entries.putIfAbsent(entry.key(), entry));
    } else if (source instanceof Sequence sequence) {
      sequence.items().forEach(item -> merge(item, entries));
    } else {
      throw error("<< takes a block of keys, as in <<: *name");
    }
  }

  /** Counts everything that an alias expands to against the size and depth limits. */
  private void expand(YamlNode node, int depth) {
    expanded += 1 + (node instanceof Scalar scalar ? scalar.text().length() : 0);
    checkLimits(depth);
    if (node instanceof Sequence sequence) {
      sequence.items().forEach(item -> expand(item, depth + 1));
    } else if (node instanceof Mapping mapping) {
      for (Entry entry : mapping.entries()) {
        expanded += entry.key().length();
        expand(entry.value(), depth + 1);
      }
    }
  }

  private void checkLimits(int depth) {
    if (depth > DEPTH_MAX) {
      throw error("nested too deeply; the limit is " + DEPTH_MAX + " levels");
    }
    if (expanded > EXPANDED_MAX) {
      throw error("aliases expand to more than 1 MiB; use fewer of them");
    }
  }

  private IllegalArgumentException error(String complaint) {
    return new IllegalArgumentException("line " + line + ": " + complaint);
  }
}
