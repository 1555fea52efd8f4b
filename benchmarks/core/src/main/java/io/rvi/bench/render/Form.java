package io.rvi.bench.render;

import java.util.List;

/**
 * Blocks that a reader can change with controls. Only an HTML page has the controls; other formats
 * show the blocks as they are.
 *
 * @param data the JSON that {@code review.js} uses to update the blocks when the reader changes a
 *     control
 */
public record Form(List<Fieldset> fieldsets, String data, List<Block> blocks) implements Block {
  /** Controls under a common title. */
  public record Fieldset(String title, List<Control> controls) {}

  /**
   * One control.
   *
   * @param name the control's key in the page's URL
   * @param options the choices; empty if the control is an input field for an optional positive
   *     number
   */
  public record Control(String name, String label, String value, List<Option> options) {}

  /** A value that a control offers. */
  public record Option(String value, String label) {}
}
