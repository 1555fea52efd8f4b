package io.rvi.bench.os;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Drains a stream of a process, so that the process never blocks on it. */
public final class ProcessOutput {
  private static final int BYTES_MAX = 64 << 20;

  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
  private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

  /** Starts to read the stream, and keeps its first 64 MiB. */
  public ProcessOutput(InputStream stream) {
    Thread reader = new Thread(() -> drain(stream), "process-output");
    reader.setDaemon(true);
    reader.start();
  }

  /**
   * Waits for the end of the stream, and returns its text so far. The wait needs a limit even after
   * the process has exited, because a process that it started may keep the stream open.
   */
  public String text(Duration waitMax) {
    ended.copy().completeOnTimeout(null, waitMax.toMillis(), TimeUnit.MILLISECONDS).join();
    return kept.toString(StandardCharsets.UTF_8);
  }

  private void drain(InputStream stream) {
    byte[] buffer = new byte[8192];
    try (stream) {
      for (int count = stream.read(buffer); count >= 0; count = stream.read(buffer)) {
        kept.write(buffer, 0, Math.min(count, Math.max(0, BYTES_MAX - kept.size())));
      }
    } catch (IOException e) {
      kept.writeBytes(e.toString().getBytes(StandardCharsets.UTF_8));
    } finally {
      ended.complete(null);
    }
  }
}
