package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.bench.fault.FaultInjector;
import io.rvi.bench.host.Party;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Links;
import io.rvi.bench.lab.LoopVolume;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.link.CutStyle;
import io.rvi.bench.link.Delay;
import io.rvi.bench.link.Link;
import io.rvi.bench.link.LinkShape;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Injects and heals outages. Restarts run in the background, so later faults overlap them. */
final class Outages implements AutoCloseable {
  private final Cluster cluster;
  private final Journal journal;
  private final Leaders leaders;
  private final Backups backups;
  private final BitFlips bitFlips;
  private final ExecutorService starter = Executors.newFixedThreadPool(Layout.NODES.size());
  private final Map<Fault.NodeOutage, Future<?>> restarts = new HashMap<>();

  /** The {@link System#nanoTime} at which each active outage was injected. */
  private final Map<Fault.Outage, Long> active = new LinkedHashMap<>();

  private long effectiveRollbacks;

  Outages(Cluster cluster, Journal journal, Leaders leaders, Backups backups, BitFlips bitFlips) {
    this.cluster = cluster;
    this.journal = journal;
    this.leaders = leaders;
    this.backups = backups;
    this.bitFlips = bitFlips;
  }

  void backUp(NodeId node) throws Exception {
    // Wait until the node has started, because the backup cannot pause a starting node.
    awaitRestarts(earlier -> earlier.node().equals(node));
    backups.take(node);
  }

  void inject(Fault.Outage outage) throws Exception {
    awaitRestarts(earlier -> !Collections.disjoint(earlier.resources(), outage.resources()));
    journal.note("inject " + outage);
    if (outage instanceof Fault.Cut cut) {
      cut(cut);
    } else if (outage instanceof Fault.Pause pause) {
      cluster.pause(pause.node());
    } else if (outage instanceof Fault.Kill kill) {
      kill(kill.node());
    } else if (outage instanceof Fault.Absence absence) {
      kill(absence.node());
    } else if (outage instanceof Fault.Stop stop) {
      cluster.stop(stop.node());
    } else if (outage instanceof Fault.PowerLoss loss) {
      requireAlive(loss.node());
      FaultInjector.powerLoss(cluster, List.of(loss.node()));
    } else if (outage instanceof Fault.FullDisk full) {
      volume(full).fill();
    } else if (outage instanceof Fault.HungDisk hung) {
      volume(hung).freeze();
    } else if (outage instanceof Fault.SlowLinks slow) {
      shapeLinksTo(slow.node(), new LinkShape(Delay.NONE, slow.bytesPerSecond()));
    } else if (outage instanceof Fault.Wipe wipe) {
      kill(wipe.node());
      Directories.empty(cluster.dataDir(wipe.node()));
    } else if (outage instanceof Fault.Rollback rollback) {
      rollBack(rollback);
    } else if (outage instanceof Fault.BitFlip flip) {
      bitFlips.inject(flip);
      takeDownForRepair(flip.node());
    }
    active.put(outage, System.nanoTime());
  }

  /** The active outages, and the healed ones whose node is still starting. */
  Set<Fault.Outage> inEffect() {
    Set<Fault.Outage> outages = new HashSet<>(active.keySet());
    restarts.forEach(
        (down, restart) -> {
          if (!restart.isDone()) {
            outages.add(down);
          }
        });
    return outages;
  }

  /** Returns the {@link System#nanoTime} at which an active outage was injected. */
  long sinceNs(Fault.Outage outage) {
    return Objects.requireNonNull(active.get(outage));
  }

  private LoopVolume volume(Fault.DiskOutage outage) {
    return cluster.volume(outage.node()).orElseThrow();
  }

  private void shapeLinksTo(NodeId node, LinkShape shape) {
    Links links = cluster.links().orElseThrow();
    cluster.nodes().forEach(peer -> links.shape(Party.node(peer), Party.node(node), shape));
  }

  private void rollBack(Fault.Rollback rollback) throws Exception {
    if (rollback.leading()) {
      // Wait for pending restarts now, because waiting after the kill would delay the node's
      // return.
      awaitRestarts();
      leaders.partitionLedBy(rollback.node());
    }
    kill(rollback.node());
    if (backups.restore(rollback.node())) {
      effectiveRollbacks++;
    }
  }

  long effectiveRollbacks() {
    return effectiveRollbacks;
  }

  /** Takes down a node with a damaged log, following the manual's repair procedure. */
  private void takeDownForRepair(NodeId node) throws Exception {
    if (cluster.backend().name().equals("raft")) {
      kill(node);
      Directories.empty(cluster.dataDir(node));
      journal.note("wiped " + node + ", which cannot start on a damaged log");
    } else {
      cluster.stop(node);
      journal.note("stopped " + node + ", which repairs its log when it starts");
    }
  }

  void heal(Fault.Outage outage) throws Exception {
    if (outage instanceof Fault.Absence absence) {
      Waits.pace(sinceNs(absence) + TimeUnit.SECONDS.toNanos(absence.seconds()));
    }
    journal.note("heal " + outage);
    active.remove(outage);
    if (outage instanceof Fault.Cut cut) {
      cut.forEachPair(cluster.links().orElseThrow()::heal);
    } else if (outage instanceof Fault.Pause pause) {
      cluster.resume(pause.node());
    } else if (outage instanceof Fault.HungDisk hung) {
      volume(hung).thaw();
    } else if (outage instanceof Fault.SlowLinks slow) {
      shapeLinksTo(slow.node(), LinkShape.PLAIN);
    } else if (outage instanceof Fault.NodeOutage down) {
      if (down instanceof Fault.FullDisk full) {
        journal.note(full.node() + " reports " + cluster.status(full.node()));
        // Skip the check that the node is alive, because a full disk may have stopped it.
        cluster.kill(full.node());
        volume(full).unfill();
      }
      if (down instanceof Fault.Rollback) {
        // Start the other nodes first. Any of them may hold the only copy of a record that the
        // rollback removed.
        awaitRestarts();
      }
      restarts.put(
          down,
          starter.submit(
              () -> {
                cluster.start(down.node());
                journal.note("started " + down.node());
                return down;
              }));
      // After a storage fault, wait for the restart. Otherwise a slow JVM start could let the round
      // end before the node begins to rejoin.
      awaitRestarts(Fault.StorageFault.class::isInstance);
    }
  }

  void awaitRestarts() throws Exception {
    awaitRestarts(outage -> true);
  }

  private void awaitRestarts(Predicate<Fault.NodeOutage> which) throws Exception {
    for (var restart : restarts.entrySet()) {
      if (which.test(restart.getKey())) {
        restart.getValue().get(3, TimeUnit.MINUTES);
      }
    }
  }

  private void kill(NodeId node) {
    requireAlive(node);
    cluster.kill(node);
  }

  /**
   * Checks that a node is still alive before it is killed. Without this check, the restart after
   * the kill would hide an earlier crash.
   */
  private void requireAlive(NodeId node) {
    cluster
        .pid(node)
        .ifPresent(
            pid ->
                assertThat(ProcessHandle.of(pid))
                    .as("process of %s before its kill", node)
                    .isPresent());
  }

  private void cut(Fault.Cut cut) {
    Links links = cluster.links().orElseThrow();
    assertThat(links.parties()).containsAll(cut.from()).containsAll(cut.to());
    cut.forEachPair(
        (from, to) -> {
          switch (cut.style()) {
            case SILENT -> links.cut(from, to, CutStyle.SILENCE);
            case ONE_WAY -> links.cutOneWay(from, to);
            case RESET -> links.cut(from, to, CutStyle.RESET);
            case OUTBOUND_REFUSED -> links.link(from, to).ifPresent(Link::refuse);
          }
        });
  }

  @Override
  public void close() {
    starter.shutdownNow();
    for (Fault.Outage outage : active.keySet()) {
      if (outage instanceof Fault.HungDisk hung) {
        // Thaw the disk, because a process that waits for a frozen disk cannot be killed.
        volume(hung).thaw();
      }
    }
  }
}
