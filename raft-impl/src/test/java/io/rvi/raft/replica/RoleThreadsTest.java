package io.rvi.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.contract.FreePorts;
import io.rvi.raft.config.RaftSettings;
import io.rvi.raft.config.RatisProperties;
import io.rvi.spi.Endpoint;
import io.rvi.spi.Settings;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Closes a real single-voter group while one of its role changes is paused halfway. */
@Tag("slow")
final class RoleThreadsTest {
  private static final Duration WAIT_MAX = Duration.ofMinutes(3);

  private final Endpoint endpoint = FreePorts.next();
  private final RaftGroupId group = RaftGroupId.valueOf(UUID.randomUUID());
  private final CompletableFuture<Void> held = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  @TempDir private Path data;
  private final List<RaftServer> servers = new ArrayList<>();

  @AfterEach
  void closeServer() throws IOException {
    released.complete(null);
    for (RaftServer server : servers) {
      server.close();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldEndAFollowerThatStartsAfterTheClose(boolean wholeServer) throws Exception {
    // given a leader that is paused while stepping down, and resumes only after its division has
    // closed
    RaftServer.Division division =
        start(
            properties(),
            new BaseStateMachine() {
              @Override
              public void notifyNotLeader(Collection<TransactionContext> pending) {
                hold();
              }
            });
    await(() -> division.getInfo().isLeaderReady());
    RaftServer server = division.getRaftServer();
    var unused =
        server.transferLeadershipAsync(
            new TransferLeadershipRequest(
                ClientId.randomId(), server.getId(), group, 0, null, WAIT_MAX.toMillis()));
    await(held::isDone);

    // when
    CompletableFuture<Void> closed =
        CompletableFuture.runAsync(() -> close(wholeServer ? server : division));
    await(() -> division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSED);
    released.complete(null);
    closed.get();

    // then
    synchronized (division) { // Waits for the role change, which holds this lock.
      assertThat(roleThreads()).isEmpty();
    }
  }

  @Test
  void shouldEndALeaderThatStartsDuringTheClose() throws Exception {
    // given an elected candidate that becomes leader after the close has stopped all roles
    CompletableFuture<Void> leading = new CompletableFuture<>();
    RaftProperties properties =
        new RaftProperties(properties()) {
          @Override
          public Integer getInt(String name, Integer defaultValue) {
            if (name.equals(RaftServerConfigKeys.STAGING_CATCHUP_GAP_KEY)) {
              hold(); // A new leader reads this key first.
            }
            return super.getInt(name, defaultValue);
          }
        };
    // Use a long election timeout, because an idle leader wakes once per timeout and would then
    // fail on its closed log. Only the first election has a short timeout.
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, TimeDuration.ONE_MILLISECOND);
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, TimeDuration.ONE_SECOND);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_MINUTE);
    RaftServer.Division division =
        start(
            properties,
            new BaseStateMachine() {
              @Override
              public void close() throws IOException {
                RaftLog log = getServer().join().getDivision(group).getRaftLog();
                released.complete(null);
                await(() -> log.getLastCommittedIndex() >= 0);
                leading.complete(null);
              }
            });
    await(held::isDone);

    // when
    close(division);

    // then
    assertThat(leading).isDone();
    assertThat(roleThreads()).isEmpty();
  }

  private RaftProperties properties() {
    RaftProperties properties =
        RatisProperties.server(Settings.resolve(RaftSettings.all(), Map.of()), 1, endpoint);
    RatisProperties.storage(properties, data);
    return properties;
  }

  private RaftServer.Division start(RaftProperties properties, StateMachine machine)
      throws IOException {

    RaftPeer peer = RaftPeer.newBuilder().setId("n1").setAddress(endpoint.toString()).build();
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(peer.getId())
            .setGroup(RaftGroup.valueOf(group, peer))
            .setProperties(properties)
            .setParameters(new Parameters())
            .setStateMachine(machine)
            .build();
    servers.add(server);
    server.start();
    return server.getDivision(group);
  }

  private void hold() {
    held.complete(null);
    released.join();
  }

  private static void close(Closeable closeable) {
    new GroupCloser("n1", WAIT_MAX).closeAll(List.of(closeable));
  }

  /**
   * Lists the follower and leader threads that are still running Ratis's code. A thread that has
   * returned from that code is left out, because it stays alive for a moment while it exits.
   */
  private List<String> roleThreads() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(thread -> Arrays.toString(thread.getValue()).contains("org.apache.ratis"))
        .map(thread -> thread.getKey().getName())
        .filter(name -> name.matches("n1@" + group + "-(Follower|Leader).*"))
        .toList();
  }

  private static void await(BooleanSupplier condition) {
    long startNanos = System.nanoTime();
    while (!condition.getAsBoolean()) {
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isLessThan(WAIT_MAX);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
  }
}
