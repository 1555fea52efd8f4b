package io.rvi.bench.baseline;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Where a baseline's node stores records. Only one thread may write, but another may sync. */
interface BaselineStorage {
  /** Whether a record counts only after an fsync. */
  boolean syncs();

  void write(ByteBuffer payload) throws IOException;

  /** Makes all earlier writes durable if this storage {@link #syncs}. */
  void sync() throws IOException;
}
