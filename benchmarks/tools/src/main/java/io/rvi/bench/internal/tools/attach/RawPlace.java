package io.rvi.bench.internal.tools.attach;

import java.io.IOException;
import java.nio.file.Path;

/** Where a trial writes its raw files. */
interface RawPlace {
  /** The file for a path below {@code raw/}; its directory exists on return. */
  Path file(String path) throws IOException;
}
