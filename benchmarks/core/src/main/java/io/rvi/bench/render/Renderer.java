package io.rvi.bench.render;

import io.rvi.bench.render.Block.Answer;
import io.rvi.bench.render.Block.Conclusion;
import io.rvi.bench.render.Block.Details;
import io.rvi.bench.render.Block.Group;
import io.rvi.bench.render.Block.Items;
import io.rvi.bench.render.Block.Matrix;
import io.rvi.bench.render.Block.Paragraph;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Visits the blocks of a document. Blocks that only arrange other blocks have a plain default
 * rendering.
 */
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
      } else if (block instanceof Group group) {
        group(group);
      } else if (block instanceof Answer answer) {
        answer(answer);
      } else if (block instanceof Matrix matrix) {
        matrix(matrix);
      } else if (block instanceof Conclusion conclusion) {
        conclusion(conclusion);
      } else if (block instanceof Form form) {
        form(form);
      } else {
        details(((Details) block).section());
      }
    }
  }

  abstract void heading(Section section);

  abstract void table(Table table);

  abstract void chart(Chart chart);

  abstract void paragraph(Paragraph paragraph);

  abstract void items(List<Sentence> items);

  void group(Group group) {
    add(group.blocks());
  }

  void answer(Answer answer) {
    add(List.of(Section.of(answer.question(), new Paragraph(answer.caveat()), answer.chart())));
  }

  abstract void matrix(Matrix matrix);

  void conclusion(Conclusion conclusion) {
    chart(conclusion.chart());
  }

  void form(Form form) {
    add(form.blocks());
  }

  void details(Section section) {
    add(List.of(section));
  }
}
