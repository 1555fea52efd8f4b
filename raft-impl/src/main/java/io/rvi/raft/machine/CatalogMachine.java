package io.rvi.raft.machine;

import io.rvi.api.NodeId;
import io.rvi.raft.ratis.ReplicaLog;
import io.rvi.raft.ratis.VoteFile;
import io.rvi.raft.wire.CatalogCommand;
import io.rvi.raft.wire.ChangeRow;
import io.rvi.raft.wire.CreateTopic;
import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.ReplicaStatus;
import io.rvi.raft.wire.Topic;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The catalog's state machine, which applies each {@link CatalogCommand} and answers queries. */
public final class CatalogMachine extends BaseStateMachine {
  private final ReplicaHost host;
  private final TopicCatalog catalog;
  private final UnappliedRecords unapplied = new UnappliedRecords();
  private final FailedTransfers failedTransfers = new FailedTransfers();

  /**
   * Creates an empty catalog.
   *
   * @param host the node that hosts this replica
   * @param nodes all nodes of the cluster
   */
  public CatalogMachine(ReplicaHost host, Set<NodeId> nodes) {
    this.host = host;
    this.catalog = new TopicCatalog(nodes);
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    VoteFile.install(storage, failure -> host.logFailed(group, failure));
    ReplicaLog.installForCatalog(server.getDivision(group), storage);
  }

  @Override
  public CompletableFuture<Void> truncate(long index) {
    return new AnnouncedTruncation(host, getGroupId(), index);
  }

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
    return EntryValidation.check(super.startTransaction(request), CatalogCommand::parse);
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    ByteString content = entry.getStateMachineLogEntry().getLogData();
    Message answer = Message.EMPTY;
    Optional<CatalogCommand> command = CatalogCommand.find(content);
    if (command.isPresent()) {
      Optional<Topic> topic = apply(command.get());
      topic.ifPresent(host::topicChanged);
      answer = answer(topic);
    }
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    return CompletableFuture.completedFuture(answer);
  }

  private Optional<Topic> apply(CatalogCommand command) {
    return command instanceof ChangeRow change
        ? catalog.change(change)
        : catalog.create((CreateTopic) command);
  }

  @Override
  public CompletableFuture<Message> query(Message request) {
    return answer(Query.parse(request.getContent()));
  }

  private CompletableFuture<Message> answer(Query query) {
    if (query instanceof Query.Lookup lookup) {
      return CompletableFuture.completedFuture(answer(catalog.find(lookup.topic())));
    }
    if (query instanceof Query.Origin origin) {
      return CompletableFuture.completedFuture(answer(catalog.origin(origin.topic())));
    }
    if (query instanceof Query.Obstacle asked) {
      return CompletableFuture.completedFuture(
          Message.valueOf(host.obstacle(RaftGroupId.valueOf(asked.group()))));
    }
    GroupView view = new GroupView(getServer().join(), getGroupId());
    try {
      if (query instanceof Query.Linearizable linearizable) {
        return view.ifLeading(host, () -> answer(linearizable.query()));
      }
      if (query instanceof Query.HandOver handOver) {
        return view.handOver(handOver.target(), failedTransfers);
      }
      if (query instanceof Query.Status asked) {
        return CompletableFuture.completedFuture(
            Message.valueOf(status(RaftGroupId.valueOf(asked.group())).encode()));
      }
      if (query instanceof Query.Leading asked) {
        return CompletableFuture.completedFuture(leading(RaftGroupId.valueOf(asked.group())));
      }
      // A replica that cannot take over leadership gives an empty answer, so that the leader does
      // not choose it as a caught-up successor.
      if (query instanceof Query.Applied asked
          && host.appendRefusal().isEmpty()
          && host.mayTakeOver(RaftGroupId.valueOf(asked.group()))) {
        GroupView group = new GroupView(getServer().join(), RaftGroupId.valueOf(asked.group()));
        return CompletableFuture.completedFuture(
            Message.valueOf(Query.Applied.answer(group.applied())));
      }
      return CompletableFuture.completedFuture(Message.EMPTY);
    } catch (IOException e) {
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto failedEntry) {
    host.logFailed(getGroupId(), cause);
  }

  /**
   * Answers {@link Query.Leading}. A leader that full followers keep from becoming ready answers
   * too, because clients must find it to learn why their appends fail.
   */
  private Message leading(RaftGroupId group) throws IOException {
    GroupView view = new GroupView(getServer().join(), group);
    if (view.leads()) {
      return Message.valueOf(status(group).encode());
    }
    return host.isStoppedByFullFollowers(group) && view.hasLedForLong()
        ? Message.valueOf(status(group).asLeading().encode())
        : Message.EMPTY;
  }

  private ReplicaStatus status(RaftGroupId group) throws IOException {
    RaftServer server = getServer().join();
    GroupView view = new GroupView(server, group);
    StateMachine machine = server.getDivision(group).getStateMachine();
    return machine instanceof PartitionMachine partition
        ? partition.status(view)
        : view.status(getLastAppliedTermIndex(), 0, unapplied);
  }

  private static Message answer(Optional<Topic> topic) {
    return topic.map(found -> Message.valueOf(found.encode())).orElse(Message.EMPTY);
  }
}
