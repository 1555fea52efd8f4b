package io.rvi.spi;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Says what to do about a backend's key that no longer exists. */
final class RemovedKeys {

  /** Matches a key or its environment variable, in lower case and without separators. */
  private static final Pattern GRPC =
      Pattern.compile(
          "(rvi)?(raft)?(raftgrpc.+|appender(eager|shared)|raftserverlogappenderwaittimemin(ms)?)");

  private RemovedKeys() {}

  static Optional<String> remedy(String key) {
    String folded = key.replaceAll("[-_. ]", "").toLowerCase(Locale.ROOT);
    if (!GRPC.matcher(folded).matches()) {
      return Optional.empty();
    }
    return Optional.of(
        "the backend raft no longer runs on gRPC, so "
            + (folded.endsWith("outstandingappendsmax")
                ? "set replicationWindow instead"
                : "remove the key, or measure Ratis on gRPC with backend=ratis"));
  }
}
