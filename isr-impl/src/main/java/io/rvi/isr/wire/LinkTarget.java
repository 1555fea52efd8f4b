package io.rvi.isr.wire;

import io.rvi.spi.Endpoint;

/**
 * The node that a {@link Link} connects to, and the link's settings.
 *
 * @param cluster the name of the cluster to which both ends belong
 * @param node the target's node id; the link rejects any other node at the address
 * @param endpoint the address at which this process reaches the target
 * @param self the local node id, or 0 for a client
 * @param selfName the local name, for the target's log messages
 * @param connectNanosMax the timeout for connecting and the handshake together; above 0
 * @param silenceNanosMax how long the target may be silent while a request is in flight before the
 *     connection is closed; above 0
 */
public record LinkTarget(
    String cluster,
    int node,
    Endpoint endpoint,
    int self,
    String selfName,
    long connectNanosMax,
    long silenceNanosMax) {

  /** Creates a target whose silence limit equals its connect timeout. */
  public LinkTarget(
      String cluster,
      int node,
      Endpoint endpoint,
      int self,
      String selfName,
      long connectNanosMax) {
    this(cluster, node, endpoint, self, selfName, connectNanosMax, connectNanosMax);
  }
}
