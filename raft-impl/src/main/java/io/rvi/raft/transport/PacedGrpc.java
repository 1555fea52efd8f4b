package io.rvi.raft.transport;

import io.rvi.raft.transport.internal.FencedServer;
import io.rvi.raft.tuning.DirectReplies;
import io.rvi.raft.tuning.DirectRequests;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/**
 * Ratis's gRPC transport, with {@link PacedAppender} on leaders and {@link FencedServer} on
 * followers. Ratis instantiates this class by name.
 */
public final class PacedGrpc implements RpcType {
  /** The property that, when false, keeps Ratis's waits and thread handoffs on the append path. */
  public static final String EAGER_KEY = "appender.eager";

  /**
   * The property that, when false, makes each group handle its heartbeats, retries and timeouts
   * independently.
   */
  public static final String SHARED_KEY = "appender.shared";

  /**
   * The maximum number of attempts to create an appender while another appender of the same group
   * is stopping.
   */
  private static final int TRIES = 20;

  /**
   * The total number of retries that all groups may send to a silent peer within one minimum
   * election timeout.
   */
  private static final int RETRIES_PER_TIMEOUT = 16;

  /** Called by Ratis through reflection. */
  public PacedGrpc() {}

  static boolean isEager(RaftProperties properties) {
    return properties.getBoolean(EAGER_KEY, true);
  }

  /**
   * Returns the configured minimum election timeout in milliseconds. The timeout that the replica
   * currently uses may be longer.
   */
  static long timeoutMinMs(RaftServer.Division replica) {
    return RaftServerConfigKeys.Rpc.timeoutMin(replica.getRaftServer().getProperties())
        .toLong(TimeUnit.MILLISECONDS);
  }

  @Override
  public String name() {
    return PacedGrpc.class.getName();
  }

  @Override
  public GrpcFactory newFactory(Parameters parameters) {
    return new Factory(parameters);
  }

  private static final class Factory extends GrpcFactory {
    private final LeadershipChecks checks;
    private final ReplicaChecks replicas;
    private final GrpcServices.Customizer services;
    private final @Nullable SharedHeartbeats heartbeats;
    private final Map<RaftPeerId, PeerSilence> peers = new ConcurrentHashMap<>();

    Factory(Parameters parameters) {
      super(parameters);
      this.checks = LeadershipChecks.of(parameters);
      this.replicas = ReplicaChecks.of(parameters);
      this.services =
          Objects.requireNonNullElse(
              GrpcConfigKeys.Server.servicesCustomizer(parameters),
              GrpcServices.Customizer.getDefaultInstance());
      this.heartbeats = SharedHeartbeats.of(parameters);
    }

    @Override
    public GrpcServices newRaftServerRpc(RaftServer server) {
      FencedServer fenced = new FencedServer(server, replicas, isEager(server.getProperties()));
      RaftServer proxy = FencedProxy.of(server, fenced);
      if (heartbeats != null) {
        heartbeats.deliverTo(fenced);
      }
      GrpcServices transport =
          isEager(server.getProperties())
              ? withoutHandoffs(proxy, new DirectRequests(server, fenced::isFenced))
              : super.newRaftServerRpc(proxy);
      return CandidateTransport.around(transport, server, replicas);
    }

    private GrpcServices withoutHandoffs(RaftServer server, DirectRequests requests) {
      Parameters parameters = new Parameters();
      GrpcConfigKeys.Server.setServicesCustomizer(
          parameters, (builder, types) -> requests.install(services.customize(builder, types)));
      GrpcServices transport = new GrpcFactory(parameters).newRaftServerRpc(server);
      DirectReplies.toClients(transport);
      return transport;
    }

    /**
     * Creates an appender, retrying if necessary. The appenders of a group share a metric registry,
     * which Ratis removes when one of them stops. An appender that starts at that moment finds no
     * registry and fails, and its follower would receive nothing until the next election. A retry
     * recreates the registry.
     */
    @Override
    public LogAppender newLogAppender(
        RaftServer.Division server, LeaderState state, FollowerInfo follower) {
      Duration spacing = Duration.ofMillis(timeoutMinMs(server)).dividedBy(RETRIES_PER_TIMEOUT);
      PeerSilence silence =
          peers.computeIfAbsent(follower.getId(), peer -> new PeerSilence(spacing));
      PeerHeartbeats shared =
          heartbeats != null && server.getRaftServer().getProperties().getBoolean(SHARED_KEY, true)
              ? heartbeats.to(follower.getId())
              : null;
      NullPointerException last = new NullPointerException();
      for (int i = 0; i < TRIES; i++) {
        try {
          return new PacedAppender(server, state, follower, checks, replicas, silence, shared);
        } catch (NullPointerException e) {
          last = e;
        }
      }
      throw last;
    }
  }
}
