package io.rvi.bench.config;

import io.rvi.spi.Setting;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads a run's keys for a command that starts no cluster, and so must not depend on the
 * experiments that declare them.
 */
public interface KeyReader {
  /** The keys of a run, apart from those of the backends. */
  List<Setting<?>> runKeys();

  /**
   * Returns the keys that the user set. Each value is validated separately, but combinations of
   * values are not checked.
   *
   * @param weakest inputs with the lowest precedence, which every source overrides
   */
  List<Assignment> readGiven(
      ConfigSources sources, List<Input> weakest, Consumer<Deviation> deviations);
}
