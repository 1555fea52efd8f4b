package io.rvi.bench.finding;

import io.rvi.bench.plan.Step;
import java.io.IOException;
import java.nio.file.Path;

/** Where raw files go. */
@FunctionalInterface
public interface RawFiles {
  /**
   * Returns the path for a step's file, such as {@code latency.hlog}, and creates its directory.
   *
   * @throws IOException if the directory cannot be created
   */
  Path file(Step step, String name) throws IOException;
}
