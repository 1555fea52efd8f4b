package io.rvi.bench.internal.document;

import io.rvi.bench.internal.document.Block.Definition;
import io.rvi.bench.internal.document.Block.Definitions;
import io.rvi.bench.internal.document.Block.Details;
import io.rvi.bench.internal.document.Block.Items;
import io.rvi.bench.internal.document.Block.Paragraph;
import java.util.List;
import java.util.regex.Pattern;

/** Walks blocks. A new kind of block gets a method here, which every format must then implement. */
abstract class Renderer {
  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

  /** The level of the next heading; the document's title has level 1. */
  int level = 2;

  /** The text on one line, with control characters as spaces. */
  static String printable(String text) {
    return CONTROL.matcher(text).replaceAll(" ");
  }

  final void add(List<? extends Block> blocks) {
    for (Block block : blocks) {
      if (block instanceof Section section) {
        heading(section);
        level++;
        add(section.blocks());
        level--;
      } else if (block instanceof Table table) {
        table(table);
      } else if (block instanceof Chart chart) {
        chart(chart);
      } else if (block instanceof Paragraph paragraph) {
        paragraph(paragraph);
      } else if (block instanceof Items items) {
        items(items.items());
      } else if (block instanceof Definitions definitions) {
        definitions(definitions.entries());
      } else {
        details((Details) block);
      }
    }
  }

  abstract void heading(Section section);

  abstract void table(Table table);

  abstract void chart(Chart chart);

  abstract void paragraph(Paragraph paragraph);

  abstract void items(List<Sentence> items);

  abstract void definitions(List<Definition> entries);

  void details(Details details) {
    paragraph(new Paragraph(details.summary()));
    add(details.blocks());
  }
}
