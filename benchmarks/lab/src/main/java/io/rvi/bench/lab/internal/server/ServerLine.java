package io.rvi.bench.lab.internal.server;

import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import tools.jackson.core.JacksonException;

/**
 * One line that a server process prints on its standard output, as JSON. It prints {@code ready} or
 * {@code error} once, then one response for each request that it reads.
 *
 * @param event {@code ready}, {@code error}, or the request that this responds to
 * @param kind for an error its {@link StartException.Kind}, for a status its {@link
 *     NodeStatus.State}; else empty
 * @param text the error's message, the status's detail or the requested value; else empty
 */
public record ServerLine(String event, String kind, String text) {
  public static final String ASK_STATUS = "status";

  /** Requests the JVM's total JIT compilation time in milliseconds; also the response's event. */
  public static final String COMPILATION = "compilation";

  /** Requests a garbage collection; also the response's event. */
  public static final String COLLECT = "collect";

  /** Requests that the node halt while its JVM goes on; also the response's event. */
  public static final String HALT_NODE = "halt-node";

  /**
   * Followed by a space and a {@link NodeFile} as JSON, requests a new node in place of a halted
   * one. The response's text is empty, or says why it did not start.
   */
  public static final String START_NODE = "start-node";

  /** Like {@link #START_NODE}, but for a node of another cluster, beside those that run. */
  public static final String ADD_NODE = "add-node";

  static final String READY = "ready";
  static final String ERROR = "error";
  static final String STATUS = "status";

  public static ServerLine ready() {
    return new ServerLine(READY, "", "");
  }

  public static ServerLine error(StartException.Kind kind, String message) {
    return new ServerLine(ERROR, kind.name(), message);
  }

  public static ServerLine status(NodeStatus status) {
    return new ServerLine(STATUS, status.state().name(), status.detail());
  }

  public String toJson() {
    return ServerJson.MAPPER.writeValueAsString(this);
  }

  /**
   * Reads a line.
   *
   * @throws IllegalArgumentException when it is none of ours
   */
  static ServerLine parse(String line) {
    try {
      return ServerJson.MAPPER.readValue(line, ServerLine.class);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("not a line of a server process: " + line, e);
    }
  }

  StartException toException(String server) {
    return new StartException(StartException.Kind.valueOf(kind), server + ": " + text, null);
  }

  NodeStatus toStatus() {
    return new NodeStatus(NodeStatus.State.valueOf(kind), text);
  }
}
