package io.rvi.isr.protocol;

import java.util.Objects;

/**
 * Identifies one attempt to write a partition's state (R9), so that a writer can tell its own write
 * from another with the same content.
 *
 * @param writer identifies a partition leader in one epoch, or a controller in one term
 * @param number increases with each of that writer's attempts
 */
public record Nonce(String writer, long number) {
  public Nonce {
    Objects.requireNonNull(writer, "writer");
  }

  @Override
  public String toString() {
    return writer + "#" + number;
  }
}
