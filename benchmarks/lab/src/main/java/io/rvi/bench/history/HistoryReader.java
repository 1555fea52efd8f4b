package io.rvi.bench.history;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/** Reads a history back, event by event. */
public final class HistoryReader implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;

  private final Path file;
  private final DataInputStream in;
  private final EventDecoder decoder;
  private boolean ended;
  private boolean complete;

  /**
   * Opens a file that a {@link HistoryWriter} wrote.
   *
   * @throws IOException if the file is unreadable or is not a history
   */
  public HistoryReader(Path file) throws IOException {
    this.file = file;
    InputStream bytes = Files.newInputStream(file);
    byte[] magic = bytes.readNBytes(HistoryWriter.MAGIC.length);
    boolean isFirstVersion = Arrays.equals(magic, HistoryWriter.MAGIC_FIRST);
    if (!isFirstVersion
        && !Arrays.equals(magic, HistoryWriter.MAGIC_SECOND)
        && !Arrays.equals(magic, HistoryWriter.MAGIC)) {
      bytes.close();
      throw new IOException(file + " is not a history, or of another version");
    }
    this.in =
        new DataInputStream(
            new BufferedInputStream(
                new InflaterInputStream(
                    new BufferedInputStream(bytes, BUFFER_BYTES), new Inflater(), BUFFER_BYTES),
                BUFFER_BYTES));
    this.decoder = new EventDecoder(in, isFirstVersion);
  }

  /**
   * Returns the next event, or empty after the last complete one.
   *
   * @throws IOException if the file is corrupt
   */
  public Optional<HistoryEvent> next() throws IOException {
    if (ended) {
      return Optional.empty();
    }
    try {
      Optional<HistoryEvent> next = decoder.next();
      ended = next.isEmpty();
      complete = ended;
      return next;
    } catch (EOFException e) {
      ended =
          true; // The file is truncated, for example by a harness crash. complete() reports that.
      return Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException("the history " + file + " is damaged: " + e.getMessage(), e);
    }
  }

  /**
   * Whether the file was closed cleanly, so that no event is missing. The result is valid only
   * after the last event has been read.
   */
  public boolean complete() {
    return complete;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
