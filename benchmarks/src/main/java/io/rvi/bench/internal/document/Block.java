package io.rvi.bench.internal.document;

import java.util.List;

/** A part of a document. */
public sealed interface Block
    permits Section, Table, Chart, Block.Paragraph, Block.Items, Block.Definitions, Block.Details {
  /** The role of a paragraph. */
  enum Style {
    PLAIN,
    SOFT,
    MISSING,
    GOOD,
    WARNING,
    NAVIGATION
  }

  /** Running text. */
  record Paragraph(Style style, Sentence text) implements Block {
    /** A paragraph without figures or links. */
    public Paragraph(Style style, String text) {
      this(style, new Sentence().say(text));
    }

    /** An ordinary paragraph. */
    public Paragraph(String text) {
      this(Style.PLAIN, text);
    }
  }

  /** A bulleted list. */
  record Items(List<Sentence> items) implements Block {
    /** A list of plain texts. */
    public static Items of(List<String> texts) {
      return new Items(texts.stream().map(text -> new Sentence().say(text)).toList());
    }
  }

  /** Labelled terms, each with its text. */
  record Definitions(List<Definition> entries) implements Block {}

  /** One entry of {@link Definitions}. */
  record Definition(String label, String term, Sentence text) {}

  /** Content that a page collapses behind a summary. Other formats show it in full. */
  record Details(String summary, List<Block> blocks) implements Block {}
}
