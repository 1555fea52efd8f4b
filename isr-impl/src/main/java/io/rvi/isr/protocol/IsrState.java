package io.rvi.isr.protocol;

import io.rvi.api.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The leader's view of the ISR, including changes in flight. {@link #committed()} decides whether
 * appends are accepted, and {@link #maximal()} decides when appends commit.
 *
 * <pre>
 *   Committed --propose larger--> PendingExpand --applied--> Committed
 *       |-----propose smaller---> PendingShrink --applied--> Committed
 *   Pending*  --response lost, or rejected--> Unresolved --a later proposal applies--> Committed
 *   any --a rejection, read or metadata shows a newer state of this epoch--> Committed
 * </pre>
 */
public sealed interface IsrState {
  /** The latest state known to have been stored in ZooKeeper, with its version. */
  VersionedState stored();

  /** The proposals that may have replaced the stored state, oldest first. */
  List<PartitionState> proposals();

  /** The latest ISR known to have been stored in ZooKeeper. */
  default List<Member> committed() {
    return stored().state().isr();
  }

  /**
   * The union of all ISRs that may be stored in ZooKeeper. Members with the same node and storage
   * id appear only once. Any of these members may be elected, so a record commits only when all of
   * them have it (R6).
   */
  default List<Member> maximal() {
    if (proposals().isEmpty()) {
      return committed();
    }
    List<Member> all = new ArrayList<>(committed());
    for (PartitionState proposal : proposals()) {
      for (Member member : proposal.isr()) {
        if (all.stream().noneMatch(member::sameStorage)) {
          all.add(member);
        }
      }
    }
    return all;
  }

  /**
   * Whether appends may be waiting for a node to catch up. True for a member of the maximal ISR,
   * and for every node while the committed ISR is below its minimum size.
   *
   * @param required the minimum ISR size
   */
  default boolean awaits(NodeId node, int required) {
    return committed().size() < required || PartitionState.find(maximal(), node) != null;
  }

  /**
   * The stored or proposed eligible leader replicas that are not in {@link #maximal()}. They can be
   * elected even though commits do not wait for them.
   */
  default List<Member> electableOutside() {
    if (proposals().isEmpty() && stored().state().elr().isEmpty()) {
      return List.of();
    }
    List<Member> outside = new ArrayList<>(stored().state().elr());
    proposals().forEach(proposal -> outside.addAll(proposal.elr()));
    List<Member> inside = maximal();
    outside.removeIf(member -> inside.stream().anyMatch(member::sameStorage));
    return outside;
  }

  /** No proposal is pending. */
  record Committed(VersionedState stored) implements IsrState {
    @Override
    public List<PartitionState> proposals() {
      return List.of();
    }
  }

  /** A proposal to add members is in flight. */
  record PendingExpand(VersionedState stored, PartitionState proposal) implements IsrState {
    @Override
    public List<PartitionState> proposals() {
      return List.of(proposal);
    }
  }

  /**
   * A proposal to remove members is in flight. Commits still wait for those members until ZooKeeper
   * confirms the proposal.
   */
  record PendingShrink(VersionedState stored, PartitionState proposal) implements IsrState {
    @Override
    public List<PartitionState> proposals() {
      return List.of(proposal);
    }
  }

  /**
   * The outcome of at least one proposal is unknown (R9).
   *
   * @param stored the state before any of the proposals
   * @param proposals the proposals that may have been applied; never empty. If several proposals
   *     have the same members, only the latest is kept
   * @param inFlight whether the last proposal is still awaiting its response
   */
  record Unresolved(VersionedState stored, List<PartitionState> proposals, boolean inFlight)
      implements IsrState {
    public Unresolved {
      proposals = List.copyOf(proposals);
    }
  }
}
