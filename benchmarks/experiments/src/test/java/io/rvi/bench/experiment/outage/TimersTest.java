package io.rvi.bench.experiment.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Settings;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The timers that the real backends derive from their settings. */
final class TimersTest {
  private static Timers timers(String backend, Map<String, String> settings) {
    return Timers.of(new Cell(backend, 3, Flush.NONE, 128, Topology.PROCESSES, settings, false));
  }

  @ParameterizedTest
  @CsvSource({
    "isr, failureDetection, 600ms, LEADER_KILL, true, session expiry, 600",
    "isr, failureDetection, 600ms, FOLLOWER_KILL, true, lag limit, 660",
    "isr, failureDetection, 600ms, CONTROLLER_KILL, true, session expiry, 600",
    "isr, failureDetection, 600ms, CONTROLLER_KILL, false, lag limit, 660",
    "isr, failureDetection, 600ms, LEADER_STOP, false, none, 0",
    "isr, replica.lag.time.max, 30s, FOLLOWER_KILL, false, lag limit, 30000",
    "isr, replica.lag.time.max, 300ms, LEADER_PAUSED, false, session expiry, 600",
    "isr, zookeeper.session.timeout, 18s, LEADER_ISOLATED, false, session expiry, 15050",
    "kafka, failureDetection, 600ms, FOLLOWER_KILL, false, session expiry, 600",
    "kafka, replica.lag.time.max, 200ms, FOLLOWER_KILL, false, lag limit, 250",
    "kafka, replica.lag.time.max, 200ms, LEADER_KILL, false, session expiry, 600",
    "raft, failureDetection, 2s, LEADER_KILL, false, leader timeout, 2000",
    "raft, failureDetection, 2s, FOLLOWER_KILL, false, none, 0"
  })
  void shouldNameTheTimerInEffectForAnEvent(
      String backend,
      String key,
      String value,
      OutageEvent event,
      boolean leaderControls,
      String name,
      double meanMs) {
    assertThat(timers(backend, Map.of(key, value)).governing(event, leaderControls))
        .isEqualTo(new Timers.Timer(name, meanMs));
  }

  @Test
  void shouldSimulateElectionTimeoutsThatTheBackendStatesNoMeanFor() {
    Map<String, String> settings =
        Map.of("raft.server.rpc.timeout.min", "1s", "raft.server.rpc.timeout.max", "1100ms");

    // A Ratis follower sleeps for a random timeout, and only then checks whether the leader's last
    // message is that old. Of the two followers, the one that times out first finishes the sleep
    // in which the leader crashed, and then sleeps once more.
    assertThat(timers("raft", settings).leader().meanMs()).isBetween(1_350.0, 1_450.0);
  }

  @Test
  void shouldSpanWholePingPeriodsAndOutlastASession() {
    Timers timers = timers("isr", Map.of());

    assertThat(timers.cycle()).isEqualTo(Duration.ofMillis(660));
    assertThat(timers.quiet()).isEqualTo(Duration.ofMillis(860));
  }

  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft", "memory", "kafka", "etcd", "zookeeper", "mysql", "ratis"})
  void shouldGiveTheSameTimeAsABackendThatStatesOnlyText(String name) {
    LogBackend backend = Lab.backend(name);
    Settings settings = Settings.resolve(backend.settings(), Map.of("failureDetection", "1234ms"));
    LogBackend released =
        (LogBackend)
            Proxy.newProxyInstance(
                LogBackend.class.getClassLoader(),
                new Class<?>[] {LogBackend.class},
                (proxy, method, args) ->
                    method.getName().equals("meanFailureDetection")
                        ? InvocationHandler.invokeDefault(proxy, method, args)
                        : method.invoke(backend, args));

    assertThat(backend.meanFailureDetection(settings, 3))
        .isPresent()
        .isEqualTo(released.meanFailureDetection(settings, 3));
  }
}
