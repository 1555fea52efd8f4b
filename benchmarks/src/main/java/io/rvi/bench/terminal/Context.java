package io.rvi.bench.terminal;

import io.rvi.spi.LogBackend;
import java.util.List;
import java.util.Map;

/**
 * The dependencies that every command receives.
 *
 * @param environment the process's environment variables
 * @param backends the backends on the class path
 */
public record Context(
    Terminal terminal, Map<String, String> environment, List<LogBackend> backends) {
  public Context {
    environment = Map.copyOf(environment);
    backends = List.copyOf(backends);
  }
}
