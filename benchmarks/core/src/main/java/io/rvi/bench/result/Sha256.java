package io.rvi.bench.result;

import io.rvi.bench.lab.internal.host.Digests;
import java.io.IOException;
import java.nio.file.Path;

/** SHA-256 as lower-case hex. */
public final class Sha256 {

  private Sha256() {}

  /** The digest of a byte array. */
  public static String of(byte[] bytes) {
    return Digests.sha256(bytes);
  }

  /**
   * The digest of a file's bytes.
   *
   * @throws IOException when it cannot be read
   */
  public static String of(Path file) throws IOException {
    return Digests.sha256(file);
  }
}
