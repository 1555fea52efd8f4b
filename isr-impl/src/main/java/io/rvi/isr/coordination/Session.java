package io.rvi.isr.coordination;

import io.rvi.spi.StartException;
import org.apache.zookeeper.ZooKeeper;

/**
 * A ZooKeeper session as of its latest connection. Requests go directly to the handle, so that each
 * has one outcome in one known session. A closed handle reports its requests as lost.
 *
 * @param handle the handle of this session
 * @param id the session id, which its ephemeral znodes name as their owner
 * @param timeoutMs the session timeout that the server granted
 */
record Session(ZooKeeper handle, long id, int timeoutMs) {
  /**
   * Returns the error to report when the server grants a longer session timeout than requested.
   * With that timeout, failures would be detected too late.
   */
  StartException tooLong(CoordinationSpec spec) {
    return new StartException(
        StartException.Kind.SERVICE,
        "ZooKeeper at "
            + spec.connectString()
            + " grants no session timeout below "
            + timeoutMs
            + "ms, but "
            + spec.sessionTimeout().toMillis()
            + "ms was requested: lower its tickTime or minSessionTimeout, or raise"
            + " failureDetection or zookeeper.session.timeout",
        null);
  }

  @Override
  public String toString() {
    return "0x" + Long.toHexString(id);
  }
}
