package io.rvi.isr.protocol.controller;

import io.rvi.api.NodeId;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.Placement;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.controller.ControllerEffect.AdminResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Carries out partition reassignments and leadership transfers, one write at a time.
 *
 * <pre>
 *   1. Store the target. Replicas outside it are marked as leaving, but may stay in the ISR.
 *      New replicas fetch the log from its start and join the ISR in the usual way.
 *   2. Once the whole target is in sync, move leadership to a target replica if necessary.
 *   3. The leader, now in the target, removes the leaving replicas from the ISR.
 *   4. Once no leaving replica is electable, unassign them all. They then delete their logs.
 * </pre>
 *
 * <p>The controller performs steps 1, 2 and 4, each of which raises the leader epoch. The next step
 * follows from the stored state alone, so a new controller can resume the reassignment.
 */
final class Reassignment {
  private final ClusterView cluster;
  private final Election election;

  Reassignment(ClusterView cluster, Election election) {
    this.cluster = cluster;
    this.election = election;
  }

  /** The leader, ISR, eligible replicas and placement to store next. */
  record Step(Election.Elected elected, @Nullable Placement placement) {}

  /** The next step, or null if there is none or it cannot be taken yet. */
  @Nullable Step next(PartitionControl control, PartitionState state) {
    Placement placement = state.placement();
    Placement wanted = control.wantedPlacement();
    if (wanted != null
        && (placement == null || !placement.containsRequestOf(wanted))
        && (control.isUnsure() || !wanted.target().equals(control.target()))) {
      return new Step(unchanged(state), wanted.from(control.replicas()));
    }
    control.wantNoTarget();
    Step step = placement == null ? null : next(placement, state);
    return step == null ? towardsWantedLeader(control, state) : step;
  }

  private @Nullable Step next(Placement placement, PartitionState state) {
    if (placement.leaving().isEmpty() || !placement.isTargetIn(state.isr())) {
      return null;
    }
    if (!placement.target().contains(state.leader())) {
      for (NodeId node : placement.target()) {
        Election.Elected moved = election.moveTo(state, node);
        if (moved != null) {
          return new Step(moved, placement);
        }
      }
      return null;
    }
    boolean areGone = !placement.isLeavingIn(state.isr()) && !placement.isLeavingIn(state.elr());
    return areGone ? new Step(unchanged(state), placement.reached()) : null;
  }

  private @Nullable Step towardsWantedLeader(PartitionControl control, PartitionState state) {
    NodeId wanted = control.wantedLeader();
    if (wanted == null) {
      return null;
    }
    if (wanted.equals(state.leader()) || !control.target().contains(wanted)) {
      control.wantLeader(null);
      return null;
    }
    Election.Elected moved = election.moveTo(state, wanted);
    return moved == null ? null : new Step(moved, state.placement());
  }

  private static Election.Elected unchanged(PartitionState state) {
    return new Election.Elected(state.leader(), state.isr(), state.elr());
  }

  /** Starts a reassignment, or reports its progress if the request is a retry. */
  void handle(
      ControllerEvent.Reassign request,
      @Nullable PartitionControl control,
      List<ControllerEffect> out) {
    VersionedState current = control == null ? null : control.current();
    if (control == null || current == null) {
      answer(request.requestId(), AdminResult.NOT_NOW, "its state is not known yet", out);
      return;
    }
    boolean isLatest = control.isLatestRequest(request.wish());
    if (isAtRest(control) && request.target().equals(control.target())) {
      String open = waitingFor(control, current.state());
      AdminResult result = open.isEmpty() ? AdminResult.DONE : AdminResult.NOT_NOW;
      answer(request.requestId(), result, open, out);
    } else if (isLatest) {
      begin(request, control, out);
    } else {
      String detail = "superseded by a newer reassignment to " + control.target();
      answer(request.requestId(), AdminResult.NOT_NOW, detail, out);
    }
  }

  /**
   * Whether no change to the stored target is pending: no new target is waiting to be stored, and
   * no write is in flight or has an unknown outcome.
   */
  private static boolean isAtRest(PartitionControl control) {
    return control.wantedPlacement() == null && !control.isUnsure();
  }

  private void begin(
      ControllerEvent.Reassign request, PartitionControl control, List<ControllerEffect> out) {
    List<NodeId> absent =
        request.target().stream()
            .filter(node -> !control.replicas().contains(node) && !cluster.stays(node))
            .toList();
    if (absent.isEmpty()) {
      control.wantTarget(request.target());
      answer(request.requestId(), AdminResult.NOT_NOW, "the target is being stored", out);
    } else {
      String detail = absent + " must be running to receive new replicas: start them";
      answer(request.requestId(), AdminResult.NOT_NOW, detail, out);
    }
  }

  /**
   * Describes what the reassignment to the stored target is waiting for. Returns an empty string if
   * the reassignment is done.
   */
  private String waitingFor(PartitionControl control, PartitionState state) {
    List<NodeId> behind =
        control.target().stream()
            .filter(node -> PartitionState.find(state.isr(), node) == null)
            .toList();
    if (!behind.isEmpty()) {
      return behind + " are not in sync yet";
    }
    Placement placement = state.placement();
    if (placement != null && !placement.leaving().isEmpty()) {
      return placement.leaving() + " have not left yet";
    }
    return cluster.isCurrentIncarnation(state.leaderMember()) ? "" : "it has no running leader";
  }

  /** Starts a leadership transfer, or reports its progress if the request is a retry. */
  void handle(
      ControllerEvent.TransferLeadership request,
      @Nullable PartitionControl control,
      List<ControllerEffect> out) {
    VersionedState current = control == null ? null : control.current();
    if (control == null || current == null) {
      answer(request.requestId(), AdminResult.NOT_NOW, "its state is not known yet", out);
    } else if (!control.target().contains(request.leader())) {
      String detail = request.leader() + " holds no replica of it, or is leaving it";
      answer(
          request.requestId(),
          AdminResult.INVALID,
          detail + "; name one of " + control.target(),
          out);
    } else if (current.state().leader().equals(request.leader())
        && cluster.isCurrentIncarnation(current.state().leaderMember())) {
      answer(request.requestId(), AdminResult.DONE, "", out);
    } else {
      control.wantLeader(request.leader());
      String detail = request.leader() + " takes over once it is in sync";
      answer(request.requestId(), AdminResult.NOT_NOW, detail, out);
    }
  }

  private static void answer(
      long requestId, AdminResult result, String detail, List<ControllerEffect> out) {
    TopicCreation.answer(requestId, result, detail, out);
  }
}
