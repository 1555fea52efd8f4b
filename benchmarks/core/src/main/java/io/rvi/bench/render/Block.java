package io.rvi.bench.render;

import java.util.List;

/** A part of a document. */
public sealed interface Block
    permits Section,
        Table,
        Chart,
        Block.Paragraph,
        Block.Items,
        Block.Group,
        Block.Answer,
        Block.Details,
        Block.Matrix,
        Block.Conclusion,
        Form {
  /** The role of a paragraph. */
  enum Style {
    HEADLINE,
    PLAIN,
    SOFT,
    CAUTION,
    WARNING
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

  /**
   * Blocks that an HTML page lays out together. {@code layout} is the CSS class that arranges them.
   */
  record Group(String layout, List<Block> blocks) implements Block {
    /** A group of the given blocks. */
    public static Group of(String layout, Block... blocks) {
      return new Group(layout, List.of(blocks));
    }
  }

  /** A chart with a question as its heading, and a caveat that may be empty. */
  record Answer(String caveat, Chart chart) implements Block {
    /** Returns the question, which is the chart's heading. */
    public String question() {
      return chart.finding().text();
    }
  }

  /** A table of sentences. The first cell of each row is its heading. */
  record Matrix(String caption, List<Sentence> head, List<List<Sentence>> rows) implements Block {}

  /**
   * A chart in a document that draws on several bundles.
   *
   * @param bundles the keys of the bundles that its figures come from, {@code rvi:<hex>}
   */
  record Conclusion(List<String> bundles, Chart chart) implements Block {}

  /** A section that is collapsed to its heading where the format allows. */
  record Details(Section section) implements Block {}
}
