package io.rvi.isr.node;

import io.netty.util.collection.LongObjectHashMap;
import io.rvi.api.Flush;
import io.rvi.isr.log.LogFailure;
import io.rvi.isr.log.PartitionLog;
import io.rvi.isr.protocol.Effects;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import io.rvi.isr.protocol.replica.ReplicaEvent;
import io.rvi.isr.wire.ReplicaMessage;
import io.rvi.spi.TruncatedRecords;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the effects (actions) that the protocol requests during a replica's turn, which is one
 * pass over its queued events. The order is always: persist, send, acknowledge.
 */
final class EffectExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(EffectExecutor.class);

  private final TopicPartition partition;
  private final PartitionLog log;
  private final ReplicaContext context;
  private final HostedReplica replica;
  private final FreshBatches fresh = new FreshBatches();
  private final ResponseSender responses;

  /** The one callback for all reads of the state, so that reads that wait can be merged. */
  private final Consumer<VersionedState> stateReader;

  /**
   * Pending requests by request id. A request is removed only after its response is sent, so that
   * {@link #disconnectCallers} still finds the request if sending throws.
   */
  private final LongObjectHashMap<RequestContext> callers = new LongObjectHashMap<>();

  private long lastRequestId;
  private long flushGeneration;
  private int fetchesPending;

  /**
   * The first batch of the current run, or null if there is no run. A run is a sequence of fetched
   * batches that are adjacent in one buffer and not yet written. The whole run is appended to the
   * log in one call.
   */
  private @Nullable StoredBatch runFirst;

  private int runEnd;

  EffectExecutor(
      TopicPartition partition, PartitionLog log, ReplicaContext context, HostedReplica replica) {
    this.partition = partition;
    this.log = log;
    this.context = context;
    this.replica = replica;
    this.stateReader = state -> replica.submit(new ReplicaEvent.StateRead(state));
    this.responses =
        new ResponseSender(
            partition,
            log,
            context.view(),
            replica::offlineCause,
            fresh,
            context.settings().replica().fetchBytesMax());
  }

  PartitionLog log() {
    return log;
  }

  /**
   * The generation of the latest {@link ReplicaEffect.Flush} effect that was executed. The
   * generation increases with each truncation of the log.
   */
  long flushGeneration() {
    return flushGeneration;
  }

  /** Whether a fetch for records has been sent and is neither answered nor lost yet. */
  boolean isFetching() {
    return fetchesPending > 0;
  }

  /** Registers a pending request and returns the request id to use in protocol events. */
  long expect(RequestContext caller) {
    long requestId = ++lastRequestId;
    callers.put(requestId, caller);
    return requestId;
  }

  /**
   * Closes the connections of all pending requests after a failed turn. No responses are sent,
   * because it is unknown which of the turn's effects were lost. Closing a connection also needs no
   * buffer allocation, whereas responding does.
   */
  void disconnectCallers() {
    List<RequestContext> waiting = List.copyOf(callers.values());
    callers.clear();
    waiting.forEach(caller -> caller.connection().close("internal error"));
  }

  void perform(Effects effects) {
    boolean stored;
    try {
      stored = persist(effects.persist());
      if (stored) {
        for (ReplicaEffect.Send effect : effects.send()) {
          send(effect);
        }
      }
    } finally {
      fresh.clear();
    }
    for (ReplicaEffect.Acknowledge effect : effects.acknowledge()) {
      acknowledge(effect, stored);
    }
  }

  private boolean persist(List<ReplicaEffect.Persist> effects) {
    try {
      for (ReplicaEffect.Persist effect : effects) {
        if (effect instanceof ReplicaEffect.Append append) {
          append(append);
        } else {
          writeRun();
          persist(effect);
        }
      }
      writeRun();
      return true;
    } catch (LogFailure e) {
      runFirst = null;
      replica.failed(e);
      return false;
    }
  }

  private void append(ReplicaEffect.Append effect) throws LogFailure {
    StoredBatch batch = (StoredBatch) effect.batch();
    if (batch.placed()) {
      joinRun(batch);
      return;
    }
    writeRun();
    requireEnd(effect.baseOffset());
    log.appendAsLeader(batch.slice(), effect.epoch(), context.clock().wallMs());
    fresh.add(batch, effect.baseOffset());
  }

  @SuppressWarnings("ReferenceEquality") // A run needs the same buffer, not an equal one.
  private void joinRun(StoredBatch batch) throws LogFailure {
    StoredBatch first = runFirst;
    if (first != null && first.bytes() == batch.bytes() && runEnd == batch.position()) {
      runEnd = batch.end();
      return;
    }
    writeRun();
    runFirst = batch;
    runEnd = batch.end();
  }

  private void writeRun() throws LogFailure {
    StoredBatch first = runFirst;
    if (first != null) {
      runFirst = null;
      requireEnd(first.baseOffset());
      log.appendAsFollower(first.bytes().duplicate().limit(runEnd).position(first.position()));
    }
  }

  private void persist(ReplicaEffect.Persist effect) throws LogFailure {
    if (effect instanceof ReplicaEffect.Flush flush) {
      flushGeneration = flush.generation();
      flush();
    } else if (effect instanceof ReplicaEffect.CheckpointHighWatermark checkpoint) {
      log.checkpoint(checkpoint.highWatermark());
    } else if (effect instanceof ReplicaEffect.PersistEpochStart start) {
      requireEnd(start.startOffset());
      log.startEpoch(
          start.epoch(), () -> replica.submit(new ReplicaEvent.EpochStartDurable(start.epoch())));
    } else if (effect instanceof ReplicaEffect.PersistAcceptedEpoch accepted) {
      log.acceptEpoch(
          accepted.epoch(),
          () -> replica.submit(new ReplicaEvent.AcceptedEpochDurable(accepted.epoch())));
    } else if (effect instanceof ReplicaEffect.TruncateTo cut) {
      LOG.info(
          "{}: truncating the log from offset {} to {}", partition, log.endOffset(), cut.offset());
      log.truncateTo(cut.offset());
      requireEnd(cut.offset());
    } else if (effect instanceof ReplicaEffect.DeleteBefore old) {
      log.deleteBefore(old.offset());
    } else if (effect instanceof ReplicaEffect.RestartAt restart) {
      log.resetTo(restart.position().offset(), restart.position().epoch());
      requireEnd(restart.position().offset());
    } else {
      throw new IllegalStateException("no such effect: " + effect);
    }
  }

  private void flush() {
    if (context.settings().replica().flush() == Flush.EACH) {
      log.flushAlone();
    } else {
      log.flush();
    }
  }

  /** Checks that the protocol and the log agree on the log end offset. */
  private void requireEnd(long offset) {
    if (log.endOffset() != offset) {
      throw new IllegalStateException(
          partition + ": the log ends at " + log.endOffset() + ", not at " + offset);
    }
  }

  private void send(ReplicaEffect.Send effect) {
    if (effect instanceof ReplicaEffect.AnswerFetch answer) {
      RequestContext caller = callers.get(answer.requestId());
      if (caller != null) {
        answerFetch(caller, answer);
        callers.remove(answer.requestId());
      }
    } else if (effect instanceof ReplicaEffect.SendFetch fetch) {
      sendFetch(fetch);
    } else if (effect instanceof ReplicaEffect.SendDurableReport report) {
      context.peers().tell(report.leader(), new ReplicaMessage.Report(report.report()));
    } else if (effect instanceof ReplicaEffect.ProposeIsr proposal) {
      context
          .coordination()
          .changeInSyncSet(
              partition,
              proposal.proposed(),
              proposal.expectedVersion(),
              outcome ->
                  replica.submit(
                      new ReplicaEvent.ProposalAnswered(proposal.proposed().nonce(), outcome)));
    } else if (effect instanceof ReplicaEffect.ReadState) {
      context.coordination().readState(partition, stateReader);
    } else if (effect instanceof ReplicaEffect.ConfirmState confirm) {
      context
          .coordination()
          .confirmState(
              partition,
              confirm.version(),
              outcome ->
                  replica.submit(
                      new ReplicaEvent.StateConfirmed(
                          confirm.version(), outcome instanceof WriteOutcome.Committed)));
    } else {
      throw new IllegalStateException("no such effect: " + effect);
    }
  }

  private void answerFetch(RequestContext caller, ReplicaEffect.AnswerFetch answer) {
    try {
      long end = responses.fetch(caller, answer);
      if (end < answer.upToOffset() && context.settings().replica().fetchesInFlight() > 1) {
        replica.submit(new ReplicaEvent.AnswerCutShort(answer.requestId(), end));
      }
    } catch (LogFailure e) {
      caller.connection().close("the log could not be read: " + e.getMessage());
      replica.failed(e);
    }
  }

  private void sendFetch(ReplicaEffect.SendFetch fetch) {
    FetchRequest request = fetch.request();
    int transfers = request.isProbe() ? 0 : 1;
    fetchesPending += transfers;
    context
        .peers()
        .request(
            fetch.leader(),
            new ReplicaMessage.Fetch(request),
            context.settings().replica().times().fetchTimeoutMs(),
            (reply, payload) -> {
              fetchesPending -= transfers;
              if (reply instanceof ReplicaMessage.FetchReply answer) {
                replica.fetched(answer.response(), payload);
              } else {
                replica.submit(new ReplicaEvent.FetchFailed(request.correlationId(), true));
              }
            },
            () -> {
              fetchesPending -= transfers;
              replica.submit(new ReplicaEvent.FetchFailed(request.correlationId()));
            });
  }

  private void acknowledge(ReplicaEffect.Acknowledge effect, boolean stored) {
    if (effect instanceof ReplicaEffect.AnswerProduce answer) {
      RequestContext caller = callers.get(answer.requestId());
      if (caller != null) {
        responses.produce(caller, answer, stored);
        callers.remove(answer.requestId());
      }
    } else if (effect instanceof ReplicaEffect.AnswerRead answer) {
      RequestContext caller = callers.get(answer.requestId());
      if (caller != null) {
        answerRead(caller, answer);
        callers.remove(answer.requestId());
      }
    } else if (effect instanceof ReplicaEffect.CommittedRecordsLost lost) {
      logLoss(lost);
    } else if (effect instanceof ReplicaEffect.LogsCompared compared) {
      logComparison(compared);
      replica.compared(compared);
    } else if (effect instanceof ReplicaEffect.Removed removed) {
      replica.removed(removed.epoch());
    } else if (effect instanceof ReplicaEffect.Halted halted) {
      context.failed().accept(partition + ": " + halted.reason());
    } else {
      throw new IllegalStateException("no such effect: " + effect);
    }
  }

  private void logComparison(ReplicaEffect.LogsCompared compared) {
    if (!compared.missed().isEmpty()) {
      LOG.warn(
          "{}: {} did not report their logs in time, so {} leads with an unconfirmed"
              + " log; any records that it lost on disk stay lost. Logs end at (offset@epoch) {}",
          partition,
          compared.missed(),
          compared.leader(),
          compared.ends());
    } else if (Set.copyOf(compared.ends().values()).size() > 1) {
      LOG.warn(
          "{}: logs end at (offset@epoch) {}; {} leads with the most complete one that is safe"
              + " and can be fetched, and longer ones are truncated",
          partition,
          compared.ends(),
          compared.leader());
    }
  }

  private void logLoss(ReplicaEffect.CommittedRecordsLost lost) {
    if (lost.toOffset() > lost.fromOffset()) {
      LOG.error(
          "{}: committed records are lost by an unclean election {}",
          partition,
          new TruncatedRecords(lost.fromOffset(), lost.toOffset() - 1, true).field());
    }
    if (lost.cutToOffset() > lost.toOffset()) {
      LOG.warn(
          "{}: records are truncated with unclean election enabled; they are"
              + " lost if they were acknowledged and the new leader lacks them {}",
          partition,
          new TruncatedRecords(lost.toOffset(), lost.cutToOffset() - 1, false).field());
    }
  }

  private void answerRead(RequestContext caller, ReplicaEffect.AnswerRead answer) {
    try {
      responses.read(caller, answer);
    } catch (LogFailure e) {
      responses.storageFailed(caller, e);
      replica.failed(e);
    }
  }
}
