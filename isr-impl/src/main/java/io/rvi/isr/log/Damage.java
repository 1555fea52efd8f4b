package io.rvi.isr.log;

import java.nio.file.Path;

/**
 * The first place in a log where data is corrupt or missing in a way that a crash cannot explain.
 * The records before that place are intact.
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
