package io.rvi.bench.lab;

import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import tools.jackson.core.JacksonException;

/**
 * One line that a server process prints on its standard output, as JSON. The process prints {@code
 * ready} or {@code error} once, then one response for each request that it reads.
 *
 * @param event {@code ready}, {@code error}, or the request that this responds to
 * @param kind the {@link StartException.Kind} of an error, the {@link NodeStatus.State} of a
 *     status, or empty
 * @param text the error's message, the status's detail or the requested value, if any
 */
record ServerLine(String event, String kind, String text) {
  public static final String ASK_STATUS = "status";

  /**
   * Requests the JVM's total JIT compilation time in milliseconds. The response has the same event
   * name.
   */
  public static final String COMPILATION = "compilation";

  /** Requests a garbage collection. The response has the same event name. */
  public static final String COLLECT = "collect";

  /** Requests that a JVM with a simulated disk suspends its delay, and resumes it. */
  public static final String REAL_DISK = "real-disk";

  public static final String SIMULATED_DISK = "simulated-disk";

  /**
   * Requests a further node next to the running ones. The request name is followed by a space and a
   * {@link NodeFile} as JSON or, for another program, its {@linkplain JvmProbe#encode arguments}.
   * The response's text is empty, or says why the node did not start.
   */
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
   * Parses a line.
   *
   * @throws IllegalArgumentException if the line does not belong to this protocol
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
