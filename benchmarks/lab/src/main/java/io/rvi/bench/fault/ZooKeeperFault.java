package io.rvi.bench.fault;

import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.ZooKeeperEnsemble;
import io.rvi.bench.os.LabException;
import io.rvi.spi.Service;
import io.rvi.spi.StartException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Kills one ZooKeeper server or, if {@code quorum} is set, a majority of them. */
record ZooKeeperFault(boolean quorum) implements Fault {
  @Override
  public String name() {
    return quorum ? "zookeeper-quorum-loss" : "zookeeper-loss";
  }

  @Override
  public Optional<String> unavailable(ClusterSpec spec) {
    return unavailableEnsemble(spec);
  }

  /**
   * Returns the reason why the lab runs no ZooKeeper ensemble for a cluster, or empty if it runs
   * one.
   */
  static Optional<String> unavailableEnsemble(ClusterSpec spec) {
    if (!Lab.backend(spec.backend()).services().contains(Service.ZOOKEEPER)) {
      return Optional.of("backend " + spec.backend() + " uses no ZooKeeper");
    }
    return spec.services().external().isPresent()
        ? Optional.of("cannot inject faults into an external ZooKeeper ensemble")
        : Optional.empty();
  }

  @Override
  public Injected inject(FaultContext scene) {
    ZooKeeperEnsemble ensemble =
        scene
            .cluster()
            .zooKeeper()
            .orElseThrow(() -> new LabException("the cluster uses no ZooKeeper"));
    List<Integer> up = new ArrayList<>();
    for (int id = 1; id <= ensemble.servers(); id++) {
      if (ensemble.alive(id)) {
        up.add(id);
      }
    }
    int count = quorum ? ensemble.servers() / 2 + 1 : 1;
    List<Integer> killed = new ArrayList<>();
    while (killed.size() < Math.min(count, up.size())) {
      killed.add(up.remove(scene.random().nextInt(up.size())));
    }
    killed.forEach(ensemble::kill);
    return new Injected() {
      @Override
      public String what() {
        return name() + " " + killed;
      }

      @Override
      public FaultEvidence landed() {
        boolean down = killed.stream().noneMatch(ensemble::alive);
        return new FaultEvidence(
            down && !killed.isEmpty(), "servers down: " + killed + " of " + ensemble.servers());
      }

      @Override
      public void heal() throws StartException {
        for (int id : killed) {
          ensemble.start(id);
        }
      }
    };
  }
}
