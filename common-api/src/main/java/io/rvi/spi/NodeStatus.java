package io.rvi.spi;

/**
 * The health of a node.
 *
 * @param detail a description, possibly empty. For {@link State#FAILED}, it says what failed and
 *     names the file or service. For {@link State#RUNNING}, it lists overdue problems that the node
 *     is still trying to recover from, such as a replica that cannot catch up.
 */
public record NodeStatus(State state, String detail) {
  /** A node's state. */
  public enum State {
    /** The node serves requests. */
    RUNNING,
    /** The node has taken itself or one of its replicas out of service and needs attention. */
    FAILED,
    /** The node was closed or halted. */
    STOPPED
  }
}
