package io.rvi.isr.coordination;

import io.rvi.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * Tries to make this node the controller whenever there is none.
 *
 * <p>One transaction creates the ephemeral {@code /controller} and updates {@code
 * /controller_epoch} by compare-and-set. The resulting version <em>is</em> the controller epoch.
 * Two winners therefore never share an epoch, and every later write of the earlier winner fails. An
 * attempt with an unknown outcome needs no special handling: if it succeeded, the mirror (this
 * node's local copy of the znodes) shows this session as the owner of {@code /controller}.
 * Otherwise the next attempt fences it.
 *
 * <pre>
 *   from        to          when
 *   IDLE        STANDING    the mirror shows no live controller, so the node sends the transaction
 *   IDLE        CONTROLLER  the mirror shows that this session owns /controller
 *   STANDING    CONTROLLER  the transaction succeeds
 *   STANDING    IDLE        the transaction fails, or its outcome is unknown
 *   CONTROLLER  IDLE        /controller is gone or has another owner, or the session is lost
 * </pre>
 */
final class ControllerElection {
  private static final String NODE = "node";
  private static final String EPOCH = "epoch";

  private final Paths paths;
  private final NodeId node;
  private final ZNodeMirror mirror;
  private final LongPredicate deadSession;
  private final LoopExecutor loopExecutor;
  private final Retries retries;
  private final CoordinationListener listener;
  private @Nullable Session session;
  private boolean standing;

  /** The epoch in which this node is the controller, or 0 if it is not the controller. */
  private long epoch;

  /** Whether the listener has been notified that this node is the controller in {@code epoch}. */
  private boolean told;

  /**
   * The last controller epoch in which this node resigned. The node never acts as the controller in
   * that epoch again.
   */
  private long resignedEpoch;

  ControllerElection(
      Paths paths,
      NodeId node,
      ZNodeMirror mirror,
      LongPredicate deadSession,
      LoopExecutor loopExecutor,
      Retries retries,
      CoordinationListener listener) {
    this.paths = paths;
    this.node = node;
    this.mirror = mirror;
    this.deadSession = deadSession;
    this.loopExecutor = loopExecutor;
    this.retries = retries;
    this.listener = listener;
  }

  /**
   * Adopts a connected session. Elections in this session may rely only on what the mirror reads
   * from now on.
   */
  void connected(Session connected) {
    Session before = session;
    if (before != null && before.id() != connected.id()) {
      resign();
    }
    session = connected;
    standing = false;
  }

  /** Resigns because the session is lost, or must be assumed lost. */
  void lost() {
    session = null;
    standing = false;
    resign();
  }

  /**
   * Handles a fenced write, which shows that another node has become the controller.
   *
   * @param controllerEpoch the epoch of the write
   */
  void fenced(long controllerEpoch) {
    if (controllerEpoch == epoch) {
      standAgain();
    }
  }

  /** Resigns, and reads the current controller again. */
  void standAgain() {
    resign();
    lookAgain();
  }

  private void lookAgain() {
    mirror.reread(paths.controllerEpoch());
    mirror.reread(paths.controller());
    mirror.whenAtRest(this::look);
  }

  /** The node that the mirror shows as controller, if any. */
  static @Nullable NodeId nodeOf(@Nullable ZNode controller) {
    return controller == null
        ? null
        : new NodeId(Math.toIntExact(ZNodeFields.of(controller).number(NODE)));
  }

  /**
   * Re-evaluates the election after the controller's znode has changed or the mirror has synced.
   */
  void look() {
    Session by = session;
    if (by == null || standing) {
      return;
    }
    ZNode controller = mirror.get(paths.controller());
    boolean ours = controller != null && controller.owner() == by.id();
    long ownEpoch = controller != null && ours ? ZNodeFields.of(controller).number(EPOCH) : 0;
    if (ownEpoch > resignedEpoch) {
      win(by, ownEpoch);
    } else if (controller == null || ours || deadSession.test(controller.owner())) {
      resign();
      tryToBecomeController(by, controller);
    } else {
      resign();
    }
  }

  private void tryToBecomeController(Session by, @Nullable ZNode deadController) {
    ZNode epochs = mirror.get(paths.controllerEpoch());
    if (epochs == null) {
      return;
    }
    long next = epochs.version() + 1L;
    byte[] content =
        ZNodeFields.at(paths.controller()).with(NODE, node.value()).with(EPOCH, next).bytes();
    List<Op> ops = new ArrayList<>();
    if (deadController != null) {
      ops.add(Op.delete(paths.controller(), deadController.version()));
    }
    ops.add(Op.create(paths.controller(), content, Paths.OPEN, CreateMode.EPHEMERAL));
    ops.add(Op.setData(paths.controllerEpoch(), content, epochs.version()));
    standing = true;
    by.handle()
        .multi(
            ops,
            (code, at, context, results) ->
                loopExecutor.run(
                    () -> {
                      if (by.equals(session)) {
                        attemptEnded(by, Code.get(code), next);
                      }
                    }),
            null);
  }

  private void attemptEnded(Session by, Code code, long asked) {
    standing = false;
    if (code == Code.OK) {
      win(by, asked);
    } else if (code == Code.NODEEXISTS || code == Code.BADVERSION || code == Code.NONODE) {
      // Another node has acted since the mirror's read, so retry once the mirror has caught up.
      lookAgain();
    } else {
      retries.failed(code, paths.controller(), this::lookAgain);
    }
  }

  /**
   * Records that this node has won the election. All watch events from before the election have
   * arrived by now. The listener is notified only after the mirror has completed the reads that
   * those events triggered.
   */
  private void win(Session by, long won) {
    if (epoch != won) {
      resign();
      epoch = won;
    }
    if (told) {
      return;
    }
    // A broken connection drops this task, so it is queued again after each reconnect.
    mirror.whenAtRest(
        () -> {
          if (by.equals(session) && epoch == won && !told) {
            told = true;
            listener.won(won);
          }
        });
  }

  private void resign() {
    long held = epoch;
    epoch = 0;
    told = false;
    if (held > 0) {
      resignedEpoch = held;
      listener.resigned(held);
    }
  }
}
