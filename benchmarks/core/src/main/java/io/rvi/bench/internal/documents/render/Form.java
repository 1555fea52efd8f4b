package io.rvi.bench.internal.documents.render;

import java.util.List;

/**
 * Blocks that a reader can change with controls. Only a page has the controls; other formats show
 * the blocks as they are.
 *
 * @param data the JSON from which {@code review.js} takes the blocks for other values
 */
public record Form(List<Fieldset> fieldsets, String data, List<Block> blocks) implements Block {
  /** Controls under a common title. */
  public record Fieldset(String title, List<Control> controls) {}

  /**
   * One control.
   *
   * @param name its key in the page's address
   * @param options the choices; empty if the control is an input field for an optional positive
   *     number
   */
  public record Control(String name, String label, String value, List<Option> options) {}

  /** A value that a control offers. */
  public record Option(String value, String label) {}
}
