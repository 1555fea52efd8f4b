package io.rvi.raft;

import io.rvi.raft.transport.TcpServer;
import org.apache.ratis.util.CodeInjectionForTesting;

/** Lets a test see, delay or fail the requests that the nodes in this JVM send to each other. */
final class SentRequests {

  private SentRequests() {}

  /**
   * Runs {@code code} for each request that is sent, except for keep-alives and snapshots. The code
   * receives the sender as its first parameter, and the request as the only element of its
   * arguments.
   */
  static void intercept(CodeInjectionForTesting.Code code) {
    CodeInjectionForTesting.put(TcpServer.ON_SEND, code);
  }

  static void release() {
    CodeInjectionForTesting.remove(TcpServer.ON_SEND);
  }
}
