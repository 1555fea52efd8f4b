package io.rvi.bench.render;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.ResultId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Inline text in which each number is linked to its figure. */
public final class Sentence {
  private final List<Piece> pieces = new ArrayList<>();

  /** What a piece of text is. */
  enum Kind {
    TEXT,
    CODE,
    COMMAND,
    STRONG,
    TAG,
    FIGURE,
    CITED,
    LABEL,
    LINK,
    FILE
  }

  /**
   * A piece of text. The meaning of {@code target} depends on the kind; see the method that appends
   * that kind.
   */
  record Piece(Kind kind, String text, String target) {
    String plain() {
      return switch (kind) {
        case LINK -> "";
        case LABEL -> target.isEmpty() ? "" : " (" + target + ")";
        case COMMAND -> " " + text;
        default -> text;
      };
    }
  }

  /** A sentence that starts with plain text. */
  public static Sentence of(String text) {
    return new Sentence().say(text);
  }

  /** Parts joined as in {@code a, b and c}. */
  public static Sentence list(List<Sentence> parts) {
    Sentence all = new Sentence();
    for (int i = 0; i < parts.size(); i++) {
      all.separate(i == parts.size() - 1 ? " and " : ", ").append(parts.get(i));
    }
    return all;
  }

  /** Names joined as in {@code a, b and c}, each once. */
  public static String names(Stream<String> names) {
    return list(names.distinct().map(Sentence::of).toList()).text();
  }

  /** Appends plain text. */
  public Sentence say(String text) {
    return add(Kind.TEXT, text, "");
  }

  /** Appends a separator, unless nothing precedes it. */
  public Sentence separate(String separator) {
    return isEmpty() ? this : say(separator);
  }

  /** Appends a command or other literal text. */
  public Sentence code(String text) {
    return add(Kind.CODE, text, "");
  }

  /**
   * Appends a command that ends the sentence. In a list that is printed to a terminal, the command
   * gets a line of its own, for copying.
   */
  public Sentence command(String text) {
    return add(Kind.COMMAND, text, "");
  }

  /** Appends emphasised text. */
  public Sentence strong(String text) {
    return add(Kind.STRONG, text, "");
  }

  /** Appends text that an HTML page colours with the given CSS class. */
  public Sentence tag(String text, String style) {
    return add(Kind.TAG, text, style);
  }

  /** Appends a figure of any bundle. On a page, clicking it copies its citation. */
  public Sentence cite(String text, ResultId id) {
    return add(Kind.CITED, text, id.toString());
  }

  /**
   * Appends a line of small print.
   *
   * @param brief the text to show in parentheses instead if the format is not HTML; may be empty
   */
  public Sentence label(String text, String brief) {
    return add(Kind.LABEL, text, brief);
  }

  /** Appends a link to a file. The address must be relative and already URL-encoded. */
  public Sentence file(String text, String address) {
    return add(Kind.FILE, text, address);
  }

  /** Appends a link to a section or chart. Only HTML pages show it. */
  public Sentence link(String text, String id) {
    return add(Kind.LINK, text, id);
  }

  /**
   * Appends text that shows a figure. The first number in the text must be the figure's value, and
   * is rounded if it is a large rate.
   */
  public Sentence show(CitedFigure figure, String text) {
    String shown =
        LargeRate.of(figure)
            .map(rate -> text.replaceFirst("\\d{5,}", rate.toString()))
            .orElse(text);
    return add(Kind.FIGURE, shown, figure.id().toString());
  }

  /** Appends another sentence. */
  public Sentence append(Sentence other) {
    pieces.addAll(other.pieces);
    return this;
  }

  /**
   * Returns this sentence with one text before it and another after it. An empty sentence stays
   * empty.
   */
  public Sentence between(String before, String after) {
    return isEmpty() ? this : new Sentence().say(before).append(this).say(after);
  }

  /** Whether nothing was appended. */
  public boolean isEmpty() {
    return pieces.isEmpty();
  }

  /** Returns the plain text, without markup or links to sections and charts. */
  public String text() {
    return pieces.stream().map(Piece::plain).collect(Collectors.joining());
  }

  /** Returns the result ids of the figures that this sentence cites. */
  public Stream<String> resultIds() {
    return pieces.stream().filter(piece -> piece.kind() == Kind.CITED).map(Piece::target);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Sentence sentence && pieces.equals(sentence.pieces);
  }

  @Override
  public int hashCode() {
    return pieces.hashCode();
  }

  List<Piece> pieces() {
    return pieces;
  }

  private Sentence add(Kind kind, String text, String target) {
    if (!text.isEmpty()) {
      pieces.add(new Piece(kind, text, target));
    }
    return this;
  }
}
