package io.rvi.isr.coordination;

import java.nio.charset.StandardCharsets;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * A znode as it was read.
 *
 * @param text its content, decoded as UTF-8
 * @param version how often its content has been set since its creation, 0 or more
 * @param czxid the transaction that created it
 * @param mzxid the transaction that last changed it, at least {@code czxid}
 * @param owner the session that owns an ephemeral znode, or 0 for a persistent one
 */
record ZNode(String path, String text, int version, long czxid, long mzxid, long owner) {
  /** Reads null data, which ZooKeeper's shell stores by default, as empty. */
  static ZNode of(String path, byte @Nullable [] data, Stat stat) {
    return new ZNode(
        path,
        data == null ? "" : new String(data, StandardCharsets.UTF_8),
        stat.getVersion(),
        stat.getCzxid(),
        stat.getMzxid(),
        stat.getEphemeralOwner());
  }
}
