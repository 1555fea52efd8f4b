package io.rvi.isr.log;

import java.nio.file.Path;

/**
 * The first corrupt or missing data in a log that a crash cannot explain. The records before it are
 * intact.
 *
 * @param position the byte position in the file
 * @param offset the offset of the first record that is damaged or missing
 * @param what a description of the problem, phrased to follow a colon
 */
public record Damage(Path file, long position, long offset, String what) {
  @Override
  public String toString() {
    return file + " is damaged at byte " + position + " (offset " + offset + "): " + what;
  }
}
