package io.rvi.isr.coordination;

import io.rvi.isr.protocol.OffsetAndEpoch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/**
 * Reads and writes the znode in which a node reports where the committed records of each of its
 * logs end, as far as the node knows (R26).
 */
final class CommitReports {
  private static final String VERSION = "version";
  private static final int FORMAT_VERSION = 1;

  private CommitReports() {}

  static Map<String, OffsetAndEpoch> read(ZNode node) {
    ZNodeFields fields = ZNodeFields.of(node);
    fields.requireVersion(VERSION, FORMAT_VERSION);
    Map<String, OffsetAndEpoch> ends = new HashMap<>();
    for (String key : fields.keys()) {
      if (!key.equals(VERSION)) {
        String[] parts = fields.text(key).split("@", -1);
        ends.put(key, new OffsetAndEpoch(Long.parseLong(parts[0]), Long.parseLong(parts[1])));
      }
    }
    return ends;
  }

  static void write(CoordinationSpec spec, String path, Map<String, OffsetAndEpoch> ends)
      throws IOException, InterruptedException {
    ZNodeFields fields = ZNodeFields.at(path).with(VERSION, FORMAT_VERSION);
    ends.forEach((key, end) -> fields.with(key, end.offset() + "@" + end.epoch()));
    int timeoutMs = Math.toIntExact(spec.sessionTimeout().toMillis());
    AbandonableZooKeeper handle =
        AbandonableZooKeeper.open(spec.connectString(), timeoutMs, event -> {});
    try {
      Stat before = handle.exists(path, false);
      if (before == null) {
        // Copy the ACL list. The blocking create() checks whether the list contains null, and an
        // immutable list throws an exception on that check.
        handle.create(path, fields.bytes(), new ArrayList<>(Paths.OPEN), CreateMode.PERSISTENT);
      } else {
        handle.setData(path, fields.bytes(), before.getVersion());
      }
    } catch (KeeperException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      // The session owns no ephemeral znodes, and closing it could block, so let it expire.
      handle.abandon();
    }
  }
}
