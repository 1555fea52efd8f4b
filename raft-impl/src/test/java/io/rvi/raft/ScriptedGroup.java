package io.rvi.raft;

import static io.rvi.raft.Waits.await;

import io.rvi.api.NodeId;
import io.rvi.contract.FreePorts;
import io.rvi.raft.config.RaftSettings;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.link.Connection;
import io.rvi.raft.link.Frame;
import io.rvi.raft.link.NetworkThread;
import io.rvi.raft.replica.TestGroups;
import io.rvi.raft.wire.Names;
import io.rvi.spi.Endpoint;
import io.rvi.spi.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.util.ProtoUtils;

/**
 * A group of real Ratis servers on loopback that use the same transport as rvi's nodes. The servers
 * start no election by themselves. The test plays their peers by sending them messages over that
 * transport.
 */
final class ScriptedGroup implements AutoCloseable {
  private static final RaftGroupId GROUP = Names.catalog("scripted");
  private static final int NODES = 4;

  private final Path root;
  private final NetworkThread network = new NetworkThread("scripted");
  private final List<Endpoint> endpoints = new ArrayList<>();
  private final Map<Integer, RaftServer> servers = new ConcurrentHashMap<>();
  private final Map<String, String> settings =
      new HashMap<>(
          Map.of(
              "failureDetection", "2s",
              "flush", "group",
              "raft.server.rpc.request.timeout", "1s",
              "raft.server.rpc.first-election.timeout.min", "600s",
              "raft.server.rpc.first-election.timeout.max", "601s"));

  ScriptedGroup(Path root) throws IOException {

    this.root = root;
    while (endpoints.size() < NODES) {
      Endpoint endpoint = FreePorts.next();
      if (!endpoints.contains(endpoint)) {
        endpoints.add(endpoint);
      }
    }
  }

  void set(String key, Object value) {
    settings.put(key, value.toString());
  }

  RaftServer.Division start(int node, int... voters) throws IOException {
    return start(node, new Disk(), voters);
  }

  /** Starts a node, or restarts it on its files if it is running. */
  RaftServer.Division start(int node, StateMachine machine, int... voters) throws IOException {
    boolean isNew = !servers.containsKey(node);
    if (!isNew) {
      TestGroups.close(List.of(replica(node)));
      Objects.requireNonNull(servers.remove(node)).close();
    }
    Settings resolved = Settings.resolve(RaftSettings.all(), settings);
    RaftProperties properties = RatisProperties.server(resolved, NODES, endpoints.get(node - 1));
    // Like a node, keep Ratis from opening the stored group by itself.
    RatisProperties.storage(properties, root.resolve("none" + node));
    Parameters parameters = new Parameters();
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(peer(node))
            .setProperties(properties)
            .setParameters(parameters)
            .setStateMachine(machine)
            .build();
    servers.put(node, server);
    RatisProperties.storage(properties, root.resolve("n" + node));
    server.start();
    RaftGroup group = RaftGroup.valueOf(GROUP, peers(voters));
    server.groupManagement(
        GroupManagementRequest.newAdd(ClientId.randomId(), peer(node), 0, group, isNew));
    return replica(node);
  }

  private RaftServer.Division replica(int node) {
    try {
      return Objects.requireNonNull(servers.get(node)).getDivision(GROUP);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static RaftPeerId peer(int node) {
    return Names.peer(new NodeId(node));
  }

  List<RaftPeer> peers(int... nodes) {
    return Arrays.stream(nodes)
        .mapToObj(
            node ->
                RaftPeer.newBuilder()
                    .setId(peer(node))
                    .setAddress(endpoints.get(node - 1).toString())
                    .build())
        .toList();
  }

  /** A request with the entries from {@code first} up to, but excluding, {@code end}. */
  static AppendEntriesRequestProto.Builder entries(
      long term, long previousTerm, long first, long end) {
    var request = AppendEntriesRequestProto.newBuilder().setLeaderTerm(term).setLeaderCommit(-1);
    if (first > 0) {
      request.setPreviousLog(TermIndex.valueOf(previousTerm, first - 1).toProto());
    }
    for (long index = first; index < end; index++) {
      request.addEntriesBuilder().setTerm(term).setIndex(index).getMetadataEntryBuilder();
    }
    return request;
  }

  /**
   * Builds an append request whose only entry is a configuration, at index 0 in term 1. It is a
   * joint configuration unless {@code from} is empty.
   */
  static AppendEntriesRequestProto.Builder configuration(List<RaftPeer> from, List<RaftPeer> to) {
    var request = entries(1, 0, 0, 1);
    request
        .getEntriesBuilder(0)
        .getConfigurationEntryBuilder()
        .addAllOldPeers(ProtoUtils.toRaftPeerProtos(from))
        .addAllPeers(ProtoUtils.toRaftPeerProtos(to));
    return request;
  }

  /**
   * Sends an append request from node 3 on a new connection. The future completes with the
   * acknowledged index, or with -1 if the request is refused or fails.
   */
  CompletableFuture<Long> send(int node, AppendEntriesRequestProto.Builder request) {
    return exchange(node, request)
        .thenApply(reply -> reply.getServerReply().getSuccess() ? reply.getMatchIndex() : -1);
  }

  /** Like {@link #send}, but completes with the reply, which is empty if the request fails. */
  CompletableFuture<AppendEntriesReplyProto> exchange(
      int node, AppendEntriesRequestProto.Builder request) {
    CompletableFuture<AppendEntriesReplyProto> result = new CompletableFuture<>();
    AppendEntriesRequestProto built = request.setServerRequest(header(3, node)).build();

    connect(node)
        .call(
            Frame.Kind.APPEND,
            built,
            null,
            (reply, failure) ->
                result.complete(
                    reply instanceof AppendEntriesReplyProto answer
                        ? answer
                        : AppendEntriesReplyProto.getDefaultInstance()));
    return result;
  }

  /**
   * Requests a vote in term 2 on behalf of a candidate whose log holds only the first entry of term
   * 1.
   */
  RequestVoteReplyProto requestVote(int candidate, int voter) throws IOException {
    RequestVoteRequestProto request =
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(header(candidate, voter))
            .setCandidateTerm(2)
            .setCandidateLastEntry(TermIndex.valueOf(1, 0).toProto())
            .build();
    return (RequestVoteReplyProto)
        connect(voter).await(Frame.Kind.VOTE, request, Duration.ofSeconds(30));
  }

  /** Sends a snapshot as node 3. Returns the result, or empty if the request fails. */
  Optional<InstallSnapshotResult> install(int node, InstallSnapshotRequestProto request) {
    InstallSnapshotRequestProto built =
        request.toBuilder().setServerRequest(header(3, node)).build();
    CompletableFuture<Optional<InstallSnapshotResult>> result = new CompletableFuture<>();

    connect(node)
        .call(
            Frame.Kind.SNAPSHOT,
            built,
            null,
            (reply, failure) ->
                result.complete(
                    reply instanceof InstallSnapshotReplyProto answer
                        ? Optional.of(answer.getResult())
                        : Optional.empty()));

    return result.join();
  }

  /** A new connection to a node. */
  Connection connect(int node) {
    return new Connection(network, endpoint(node), 1 << 20, new Connection.Listener() {});
  }

  /** Makes a running node request another node's vote, over the candidate's own transport. */
  void campaign(int candidate, int voter) throws IOException {
    replica(candidate)
        .getRaftServer()
        .getServerRpc()
        .requestVote(
            RequestVoteRequestProto.newBuilder()
                .setServerRequest(header(candidate, voter))
                .build());
  }

  Endpoint endpoint(int node) {
    return endpoints.get(node - 1);
  }

  /** Transfers leadership from node 3 to a node that has all of node 3's entries. */
  void elect(int node) throws IOException {
    TermIndex last = replica(node).getRaftLog().getLastEntryTermIndex();
    replica(node)
        .getRaftServer()
        .startLeaderElection(
            StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(header(3, node))
                .setLeaderLastEntry(last.toProto())
                .build());
    await("node " + node + " to lead", () -> replica(node).getInfo().isLeaderReady());
  }

  boolean configure(int leader, int... voters) throws Exception {
    var request =
        new SetConfigurationRequest(ClientId.randomId(), peer(leader), GROUP, 0, peers(voters));
    return replica(leader).getRaftServer().setConfigurationAsync(request).get().isSuccess();
  }

  /** Submits a new client's write to a leader, without a connection. */
  static CompletableFuture<RaftClientReply> write(RaftServer.Division leader) throws IOException {
    return leader
        .getRaftServer()
        .submitClientRequestAsync(
            RaftClientRequest.newBuilder()
                .setClientId(ClientId.randomId())
                .setServerId(leader.getId())
                .setGroupId(leader.getMemberId().getGroupId())
                .setCallId(1)
                .setMessage(Message.valueOf("record"))
                .setType(RaftClientRequest.writeRequestType())
                .build());
  }

  static RaftRpcRequestProto.Builder header(int from, int to) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(peer(from).toByteString())
        .setReplyId(peer(to).toByteString())
        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(GROUP));
  }

  @Override
  public void close() throws IOException {
    network.release();
    TestGroups.close(servers.keySet().stream().map(this::replica).toList());
    for (RaftServer server : servers.values()) {
      server.close();
    }
  }
}
