package io.rvi.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.contract.FreePorts;
import io.rvi.raft.config.RaftSettings;
import io.rvi.raft.config.RatisProperties;
import io.rvi.spi.Endpoint;
import io.rvi.spi.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a leader's gRPC appender handles a follower's replies. */
final class PacedAppenderTest {
  /** After more errors than this, a leader backs off for 100 ms before each message. */
  private static final int ERRORS_WITHOUT_SLEEP = 10;

  private static final long LEADER_MAX_S = 30;

  /** The appenders that Ratis has created. */
  private static final BlockingQueue<LogAppender> MADE = new LinkedBlockingQueue<>();

  @TempDir Path data;

  @Test
  void shouldSendAtOnceWhatAFollowerThatIsBackSaysItLacks() throws Exception {
    // given a follower that was down for a long time
    List<RaftServer> servers = startTwo(Map.of());
    try {
      LogAppender appender = Objects.requireNonNull(MADE.poll(LEADER_MAX_S, TimeUnit.SECONDS));
      FollowerInfo.ErrorState errors = appender.getFollower().getErrorState();
      for (int i = 0; i <= ERRORS_WITHOUT_SLEEP; i++) {
        errors.updateErrorCount(true);
      }

      // when it replies that it lacks entries
      ((PacedAppender) appender).getNextIndexForInconsistency(1, 0);

      // then the error count is reset, so the leader does not back off
      assertThat(errors.getErrorCountToDelay()).isZero();
    } finally {
      for (RaftServer server : servers) {
        server.close();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldWaitBeforeEveryMessageOnlyWithThePacingOfRatis(boolean eager) throws Exception {
    List<RaftServer> servers =
        startTwo(
            Map.of(
                PacedGrpc.EAGER_KEY, "" + eager, "raft.server.log.appender.wait-time.min", "1h"));
    try {
      PacedAppender appender =
          (PacedAppender) Objects.requireNonNull(MADE.poll(LEADER_MAX_S, TimeUnit.SECONDS));
      appender.getFollower().updateLastRpcSendTime(false);

      assertThat(appender.getRemainingWaitTime().isPositive()).isEqualTo(!eager);
    } finally {
      for (RaftServer server : servers) {
        server.close();
      }
    }
  }

  private List<RaftServer> startTwo(Map<String, String> settings) throws IOException {
    MADE.clear();
    List<Endpoint> endpoints = List.of(FreePorts.next(), FreePorts.next());
    List<RaftPeer> peers =
        endpoints.stream()
            .map(at -> RaftPeer.newBuilder().setId("p" + at.port()).setAddress(at.toString()))
            .map(RaftPeer.Builder::build)
            .toList();
    RaftGroup group = RaftGroup.valueOf(RaftGroupId.valueOf(UUID.randomUUID()), peers);
    List<RaftServer> servers = new ArrayList<>();
    for (int i = 0; i < peers.size(); i++) {
      RaftProperties properties =
          RatisProperties.server(
              Settings.resolve(RaftSettings.all(), settings), peers.size(), endpoints.get(i));
      RaftConfigKeys.Rpc.setType(properties, new Noting());
      RatisProperties.storage(properties, data.resolve(peers.get(i).getId().toString()));
      RaftServer server =
          RaftServer.newBuilder()
              .setServerId(peers.get(i).getId())
              .setGroup(group)
              .setProperties(properties)
              .setParameters(new Parameters())
              .setStateMachine(new BaseStateMachine())
              .setOption(RaftStorage.StartupOption.RECOVER)
              .build();
      server.start();
      servers.add(server);
    }
    return servers;
  }

  /** A transport that records the appenders that it creates. Ratis instantiates it by name. */
  public static final class Noting implements RpcType {
    /** Called by Ratis through reflection. */
    public Noting() {}

    @Override
    public String name() {
      return Noting.class.getName();
    }

    @Override
    public GrpcFactory newFactory(Parameters parameters) {
      GrpcFactory made = new PacedGrpc().newFactory(parameters);
      return new GrpcFactory(parameters) {
        @Override
        public LogAppender newLogAppender(
            RaftServer.Division server, LeaderState state, FollowerInfo follower) {
          LogAppender appender = made.newLogAppender(server, state, follower);
          MADE.add(appender);
          return appender;
        }
      };
    }
  }
}
