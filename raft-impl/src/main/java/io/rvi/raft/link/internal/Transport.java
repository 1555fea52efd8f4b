package io.rvi.raft.link.internal;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.apache.ratis.conf.RaftProperties;

/**
 * How nodes and clients exchange Ratis's messages. All nodes of a cluster must use the same
 * transport.
 */
public enum Transport {
  TCP,
  GRPC;

  /** The setting that selects a transport, and the Ratis property that passes it on. */
  public static final String KEY = "raft.transport";

  /** The value of the setting. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the transport that the properties require, or empty if they allow either. */
  public static Optional<Transport> requiredBy(RaftProperties properties) {
    return Arrays.stream(values()).filter(one -> one.text().equals(properties.get(KEY))).findAny();
  }
}
