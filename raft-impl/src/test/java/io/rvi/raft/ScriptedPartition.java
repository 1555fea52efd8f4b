package io.rvi.raft;

import static io.rvi.raft.Waits.await;

import io.rvi.raft.machine.PartitionMachine;
import io.rvi.raft.ratis.DiscardedEntries;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.SnapshotStore;
import io.rvi.raft.wire.AppendRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * A real follower of a partition, set up as a node does it. The caller plays its leader, without a
 * network, so it can fill a long log quickly.
 */
public final class ScriptedPartition implements AutoCloseable {
  private static final int MESSAGE_ENTRIES = 64;
  private static final UUID PRODUCER = new UUID(1, 1);
  private static final ClientId CLIENT = ClientId.valueOf(PRODUCER);

  private final ScriptedGroup group;
  private RaftServer.Division replica;
  private long sequence;

  /** Starts the follower with {@code flush=none}, and commits its voters at index 0. */
  public ScriptedPartition(Path root, Map<String, String> settings) throws IOException {
    group = new ScriptedGroup(root);
    group.set("flush", "none");
    group.set("failureDetection", "5min");
    group.set("log.retention.bytes", "1GiB"); // Lets Ratis purge any number of entries.
    settings.forEach(group::set);
    replica = start(group);
    append(List.of(voters(1, 0)), 0);
  }

  private static RaftServer.Division start(ScriptedGroup group) throws IOException {
    var machine = new PartitionMachine(new FollowerHost(new CompletableFuture<>()));
    RaftServer.Division replica = group.start(1, machine, 1, 2, 3);
    DiscardedEntries.keepNoContexts(replica);
    return replica;
  }

  public void restart() throws IOException {
    replica = start(group);
  }

  public RaftServer.Division replica() {
    return replica;
  }

  public RaftLog log() {
    return replica.getRaftLog();
  }

  /** Returns an entry with the group's configuration. */
  public LogEntryProto voters(long term, long index) {
    var request = ScriptedGroup.configuration(List.of(), group.peers(1, 2, 3));
    return request.getEntriesBuilder(0).setTerm(term).setIndex(index).build();
  }

  /** Returns an entry with a client's next batch. */
  public LogEntryProto batch(long term, long index, int records, int recordBytes) {
    var payloads = Collections.nCopies(records, new byte[recordBytes]);
    var entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
    entry
        .getStateMachineLogEntryBuilder()
        .setClientId(CLIENT.toByteString())
        .setCallId(index)
        .setLogData(AppendRequest.encode(PRODUCER, sequence, sequence, 0, payloads));
    sequence += records;
    return entry.build();
  }

  /**
   * Sends consecutive entries of one term, which replace any that conflict, and waits until they
   * are written.
   */
  public void append(List<LogEntryProto> entries, long commit) throws IOException {
    var request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(ScriptedGroup.header(3, 1))
            .setLeaderTerm(entries.get(0).getTerm())
            .setLeaderCommit(commit)
            .addAllEntries(entries);
    TermIndex previous = log().getTermIndex(entries.get(0).getIndex() - 1);
    if (previous != null) {
      request.setPreviousLog(previous.toProto());
    }
    // Parse the request, so that each entry owns its bytes as it does after a real transfer.
    var reply =
        replica
            .getRaftServer()
            .appendEntries(AppendEntriesRequestProto.parseFrom(request.build().toByteString()));
    if (!reply.getServerReply().getSuccess()) {
      throw new IOException("the follower refused the entries: " + reply);
    }
  }

  /**
   * Appends and commits batches that alternate between one and two empty records. No entries take
   * more heap for their size.
   */
  public void appendSmallest(int count) throws IOException {
    TermIndex last = log().getLastEntryTermIndex();
    List<LogEntryProto> entries = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      long index = last.getIndex() + i;
      entries.add(batch(last.getTerm(), index, 1 + (int) (index % 2), 0));
      if (entries.size() == MESSAGE_ENTRIES || i == count) {
        append(entries, index);
        entries.clear();
      }
    }
  }

  /** Closes the open segment by starting a new term, and applies the whole log. */
  public void commitInNewTerm() throws IOException {
    TermIndex last = log().getLastEntryTermIndex();
    long index = last.getIndex() + 1;
    append(List.of(voters(last.getTerm() + 1, index)), index);
    awaitApplied(index);
  }

  /** Waits in steps, because a long replay can outlast a single wait on a busy machine. */
  public void awaitApplied(long index) {
    DivisionInfo info = replica.getInfo();
    while (info.getLastAppliedIndex() < index) {
      long step = Math.min(index, info.getLastAppliedIndex() + 10_000);
      await("entry " + step + " to be applied", () -> info.getLastAppliedIndex() >= step);
    }
  }

  public List<SegmentFile> segments() throws IOException {
    return SegmentFile.of(replica.getRaftStorage().getStorageDir().getRoot().toPath());
  }

  /** Deletes the applied segments that are not among the newest few, as retention does. */
  public void retain(int segments) throws IOException {
    long first = SnapshotStore.of(replica).index() + 1;
    long applied = replica.getInfo().getLastAppliedIndex();
    List<SegmentFile> files = segments();
    List<SegmentFile> expired =
        files.subList(0, Math.max(0, files.size() - segments)).stream()
            .filter(file -> file.firstIndex() >= first)
            .filter(file -> file.lastIndex().orElse(Long.MAX_VALUE) <= applied)
            .toList();
    if (!expired.isEmpty()) {
      ((PartitionMachine) replica.getStateMachine()).purge(expired, replica);
    }
  }

  @Override
  public void close() throws IOException {
    group.close();
  }
}
