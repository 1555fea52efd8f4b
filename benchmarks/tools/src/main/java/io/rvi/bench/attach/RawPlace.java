package io.rvi.bench.attach;

import java.io.IOException;
import java.nio.file.Path;

/** Where a trial writes its raw files. */
interface RawPlace {
  /** Returns the file for a path below {@code raw/}, after creating its directory. */
  Path file(String path) throws IOException;
}
