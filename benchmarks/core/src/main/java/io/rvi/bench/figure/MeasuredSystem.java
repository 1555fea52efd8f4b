package io.rvi.bench.figure;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The system that a run measured under a backend's name. Two runs of one backend may differ in it.
 *
 * @param product such as {@code Ratis 3.3.0, modified by rvi}; empty if the run does not record it
 * @param transport such as {@code gRPC}; empty unless the backend has a choice of transports
 */
public record MeasuredSystem(String backend, String product, String transport) {
  /** Describes the implementation, such as {@code Ratis 3.3.0, modified by rvi, on gRPC}. */
  public String implementation() {
    return Stream.of(product, transport.isEmpty() ? "" : "on " + transport)
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** Returns the backend's name, followed by its implementation in parentheses. */
  public String words() {
    return implementation().isEmpty() ? backend : backend + " (" + implementation() + ")";
  }
}
