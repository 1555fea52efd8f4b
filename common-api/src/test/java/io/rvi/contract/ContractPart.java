package io.rvi.contract;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.spi.Capability;
import io.rvi.spi.Feature;
import io.rvi.spi.StartException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Base class of the parts of the contract test suite. Within each part, the tests that inject no
 * faults share one healthy three-node cluster, and each test uses separate topics. Every other test
 * gets a private cluster, which is closed after the test.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(providers = PartLocks.class)
abstract class ContractPart {
  /**
   * Client settings with a long request deadline. On a busy machine, a cluster may need longer than
   * the default deadline to become ready.
   */
  static final Map<String, String> PATIENT = Map.of("request.deadline", "50s");

  private @Nullable ContractCluster shared;
  private final List<ContractCluster> own = new ArrayList<>();
  private int names;

  abstract ContractClusters clusters();

  /** The part's shared three-node cluster. Tests must not inject faults into it. */
  final ContractCluster shared() throws StartException {
    ContractCluster cluster = shared;
    if (cluster == null) {
      cluster = clusters().create(3, clusters().sharedOverrides());
      shared = cluster;
    }
    return cluster;
  }

  /** Starts a cluster for the current test only. */
  final ContractCluster cluster(int nodes) throws StartException {
    return cluster(nodes, Map.of());
  }

  /** Like {@link #cluster(int)}, with settings that override the factory's own. */
  final ContractCluster cluster(int nodes, Map<String, String> overrides) throws StartException {
    return own(clusters().create(nodes, overrides));
  }

  /** Closes a cluster after the current test. */
  final <T extends ContractCluster> T own(T cluster) {
    own.add(cluster);
    return cluster;
  }

  /** Creates a client of the shared cluster with a long deadline and otherwise default settings. */
  final LogClient client() throws StartException {
    return shared().connect(freshName(), PATIENT);
  }

  /** A topic or client name that is unique within this part. */
  final String freshName() {
    names++;
    return "case-" + names;
  }

  /** Creates a topic with one partition and three replicas, and opens that partition. */
  final ReplicatedLog freshLog(LogClient client) {
    String topic = freshName();
    Outcomes.result(client.createTopic(topic, 1, 3));
    return client.open(topic, 0);
  }

  /** Skips the test if the backend does not declare the capability. */
  final void assumeCapable(Capability capability) {
    assumeTrue(isCapable(capability), () -> "the backend does not declare " + capability);
  }

  /** Skips the test on backends that do not use the client of {@code io.rvi.client}. */
  final void assumeSharedClient() {
    assumeTrue(
        List.of("isr", "raft").contains(clusters().backend().name()),
        "the backend has its own client");
  }

  /** Whether the backend has a feature, which it does unless it declares the feature missing. */
  final boolean has(Feature feature) {
    return !clusters().backend().missingFeatures().containsKey(feature);
  }

  final boolean isCapable(Capability capability) {
    return clusters().backend().capabilities().contains(capability);
  }

  @AfterEach
  final void closeOwn() {
    own.forEach(ContractCluster::close);
    own.clear();
  }

  @AfterAll
  final void closeShared() {
    if (shared != null) {
      shared.close();
      shared = null;
    }
  }
}
