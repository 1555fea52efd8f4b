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

  /**
   * The key of the setting that selects a transport. The Ratis property that holds the selected
   * transport has the same key.
   */
  public static final String KEY = "raft.transport";

  /** Returns this transport's name as it is written in the setting. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the transport that the properties require, or empty if they allow either. */
  public static Optional<Transport> requiredBy(RaftProperties properties) {
    return Arrays.stream(values()).filter(one -> one.text().equals(properties.get(KEY))).findAny();
  }
}
