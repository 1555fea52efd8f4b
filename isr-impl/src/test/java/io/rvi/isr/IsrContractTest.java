package io.rvi.isr;

import io.rvi.contract.ContractClusters;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.contract.LogContract;
import io.rvi.isr.testkit.LocalZooKeeper;
import io.rvi.spi.Service;
import java.io.IOException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Runs the log contract against nodes and a ZooKeeper server in this JVM. */
class IsrContractTest extends LogContract {
  private static final int TICK_MS = 100;

  /**
   * The timeout of the {@code pinging} session. It makes the client ping every three seconds, and
   * is long enough to survive the pauses of a busy machine.
   */
  private static final int PINGING_MS = 10_000;

  private static LocalZooKeeper zooKeeper;

  /**
   * An extra session whose pings regularly wake the ZooKeeper server's selector. Without it, the
   * server would keep the file descriptor of a closed connection until some client sent a request.
   */
  private static ZooKeeper pinging;

  private final EmbeddedClusters clusters =
      EmbeddedClusters.of(new IsrBackend())
          .withService(Service.ZOOKEEPER, () -> zooKeeper.connectString());

  @BeforeAll
  static void startZooKeeper() throws IOException {
    zooKeeper = LocalZooKeeper.start(TICK_MS);
    pinging = new ZooKeeper(zooKeeper.connectString(), PINGING_MS, event -> {});
  }

  @AfterAll
  static void stopZooKeeper() throws InterruptedException {
    pinging.close();
    zooKeeper.close();
  }

  @Override
  protected ContractClusters clusters() {
    return clusters;
  }
}
