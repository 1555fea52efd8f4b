package io.rvi.bench.cli.jmh;

import io.rvi.bench.bundle.LocalPaths;
import io.rvi.bench.remote.Fleet;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Path;

/**
 * A file for JMH's log, which also quotes the forks' command lines, output and errors. It writes
 * whole lines, because a fork's output arrives in pieces that may split a secret.
 */
final class RedactedLog extends OutputStream {
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final OutputStream file;
  private final Charset charset;

  private RedactedLog(OutputStream file, Charset charset) {
    this.file = file;
    this.charset = charset;
  }

  static PrintStream open(Path file, Charset charset) throws IOException {
    return new PrintStream(
        new RedactedLog(new FileOutputStream(file.toFile()), charset), false, charset);
  }

  @Override
  public void write(int b) throws IOException {
    line.write(b);
    if (b == '\n') {
      writeLine();
    }
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int i = offset; i < offset + length; i++) {
      write(bytes[i]);
    }
  }

  private void writeLine() throws IOException {
    file.write(LocalPaths.redact(Fleet.redact(line.toString(charset))).getBytes(charset));
    line.reset();
  }

  @Override
  public void close() throws IOException {
    try (file) {
      writeLine();
    }
  }
}
