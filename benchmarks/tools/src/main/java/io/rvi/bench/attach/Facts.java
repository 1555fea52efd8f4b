package io.rvi.bench.attach;

import io.rvi.bench.attach.AttachPlan.Fact;
import io.rvi.bench.attach.AttachPlan.Source;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.attach.ExistingCluster.Description;
import io.rvi.spi.attach.ExistingCluster.Guarantees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Combines what a cluster reports about itself with what the user declares about it. */
final class Facts {
  private Facts() {}

  static AttachPlan.Target of(Site site, Guarantees reported) {
    Description cluster = site.cluster.description();
    ReplicationProtocol protocol = site.target.protocol();
    int replicas = site.config.replicas(site.target);
    // Use the protocol that the user declared only if the cluster reports no min ISR. By "raft",
    // the user may mean KRaft, whose topics still use ISR.
    Integer minInSync = reported.minInSync();
    boolean isMajority = protocol == ReplicationProtocol.MAJORITY && minInSync == null;
    Source ofRule = isMajority ? Source.DECLARED : Source.REPORTED;
    AttachPlan.Durability durability =
        isMajority
            ? new AttachPlan.Durability(replicas, replicas / 2 + 1, reported.fsync(), false)
            : new AttachPlan.Durability(
                replicas,
                minInSync == null ? null : Integer.valueOf(Math.min(replicas, minInSync)),
                reported.fsync(),
                reported.uncleanElection());
    List<Fact> facts =
        new ArrayList<>(
            List.of(
                fact("protocol", words(protocol), Source.DECLARED),
                fact("version", cluster.version(), Source.REPORTED),
                fact("brokers", cluster.brokers(), Source.REPORTED),
                fact("racks", cluster.racks() == 0 ? null : cluster.racks(), Source.REPORTED),
                fact("replicas", replicas, Source.DECLARED),
                fact("fewest copies acknowledged", durability.copies(), ofRule),
                fact("waits for fsync", durability.fsync(), Source.REPORTED),
                fact("unclean elections", durability.uncleanElection(), ofRule)));
    Map<String, String> producer = new TreeMap<>(site.cluster.producerSettings());
    producer.forEach((key, value) -> facts.add(fact(key, value, Source.DECLARED)));
    return new AttachPlan.Target(site.name(), facts, durability, producer, cluster.requestNs());
  }

  private static @Nullable String words(ReplicationProtocol protocol) {
    return switch (protocol) {
      case IN_SYNC_SET -> "ISR";
      case MAJORITY -> "Raft";
      case UNDECLARED -> null;
    };
  }

  private static Fact fact(String name, @Nullable Object value, Source source) {
    if (value == null) {
      return new Fact(name, "", Source.UNKNOWN);
    }
    return new Fact(
        name, value instanceof Boolean is ? (is ? "yes" : "no") : value.toString(), source);
  }
}
