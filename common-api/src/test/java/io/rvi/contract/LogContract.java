package io.rvi.contract;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/**
 * The contract test suite for a replicated log. A backend extends this class once per topology and
 * implements {@link #clusters}. Each part is a tagged nested class that can be run alone, as in
 * {@code -Dtest=RaftContractTest -Dtests.groups=appends -Dtests.excludedGroups=}.
 *
 * <p>Tests that inject faults get their own cluster. The only timing assertions are on deadlines
 * that the API promises, and they have wide margins.
 *
 * <p>Most tests wait for elections and deadlines. If JUnit's parallel execution is enabled, the
 * parts therefore run at the same time, and {@link ContractClusters#create} must be thread-safe.
 */
@Tag("contract")
public abstract class LogContract {
  /** Returns the factory for the clusters under test. Must return the same object on every call. */
  protected abstract ContractClusters clusters();

  @Nested
  final class Appends extends AppendContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }

  @Nested
  final class Reads extends ReadContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }

  @Nested
  final class Topics extends TopicContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }

  @Nested
  final class Consumers extends ConsumerContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }

  @Nested
  final class Clients extends ClientContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }

  @Nested
  final class Configuration extends SettingsContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }

  @Nested
  final class Resources extends ResourceContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }

  @Nested
  final class Crashes extends CrashContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }

  @Nested
  final class Outages extends OutageContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }

  @Nested
  final class Links extends LinkContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }

  @Nested
  final class Reassignment extends ReassignmentContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }

  @Nested
  final class Retention extends RetentionContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }

  @Nested
  final class Offline extends OfflineContract {
    @Override
    ContractClusters clusters() {
      return LogContract.this.clusters();
    }
  }
}
