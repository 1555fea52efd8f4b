package io.rvi.bench.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The presets for upstream defaults must apply the default settings of one named upstream release.
 */
final class UpstreamDefaultsTest {
  private static RunConfig preset(String name) {
    return new RunConfigReader(Lab.backends())
        .read(new ConfigSources(null, Map.of(), List.of("preset=" + name)));
  }

  private static Object inEffect(RunConfig config, LogBackend backend, Setting<?> setting) {
    Flush flush =
        FlushChoices.among(config, config.grid().points()).stream()
            .filter(point -> point.backend().equals(backend.name()))
            .findFirst()
            .orElseThrow()
            .flush();
    Settings settings = config.settingsOf(backend.name()).with(CommonSettings.FLUSH, flush);
    String derived = backend.derivedSettings(settings, 3).get(setting.key());
    return derived == null ? settings.get(setting) : setting.parse(derived);
  }

  @Test
  void shouldGiveEveryRatisKeyTheDefaultInTheJar() throws ReflectiveOperationException {
    Map<String, String> jar = new HashMap<>();
    for (String name : List.of("server.RaftServer", "client.RaftClient")) {
      collect(Class.forName("org.apache.ratis." + name + "ConfigKeys"), jar);
    }
    // The two first-election timeouts have no defaults, and fall back to the regular RPC timeouts.
    for (String bound : List.of("timeout.min", "timeout.max")) {
      jar.putIfAbsent(
          "raft.server.rpc.first-election." + bound, jar.get("raft.server.rpc." + bound));
    }
    RunConfig config = preset("ratis-defaults");
    LogBackend raft = Lab.backend("raft");

    assertThat(raft.settings())
        .filteredOn(setting -> setting.key().startsWith("raft."))
        .filteredOn(setting -> !setting.key().equals("raft.transport"))
        .isNotEmpty()
        .allSatisfy(
            setting -> {
              assertThat(jar).containsKey(setting.key());
              assertThat(inEffect(config, raft, setting))
                  .as("%s; set it in UpstreamDefaults", setting.key())
                  .isEqualTo(setting.parse(jar.getOrDefault(setting.key(), "")));
            });
    assertThat(jar).containsEntry("raft.server.log.unsafe-flush.enabled", "false");
    assertThat(config.grid().flushes()).containsExactly(Flush.GROUP, Flush.NONE);
    assertThat(config.settingsOf("raft").given()).containsEntry("log.background.fsync", "true");
  }

  @Test
  void shouldNameTheRatisReleaseOnTheClassPath() throws ClassNotFoundException {
    Class<?> ratis = Class.forName("org.apache.ratis.server.RaftServer");

    assertThat(Lab.backend("raft").effective(Settings.defaults()).get(ParityItem.IMPLEMENTATION))
        .startsWith("Ratis " + ratis.getPackage().getImplementationVersion() + ",");
  }

  /**
   * Collects the default value of each Ratis key. Ratis declares each key as a pair of constants,
   * X_KEY and X_DEFAULT, in nested interfaces.
   */
  private static void collect(Class<?> keys, Map<String, String> defaults)
      throws ReflectiveOperationException {
    Map<String, Object> constants = new HashMap<>();
    for (Field field : keys.getFields()) {
      constants.put(field.getName(), field.get(null));
    }
    for (Map.Entry<String, Object> constant : constants.entrySet()) {
      Object value = constants.get(constant.getKey().replaceFirst("_KEY$", "_DEFAULT"));
      if (constant.getKey().endsWith("_KEY") && value != null) {
        // A size prints as "4MB (=4194304)".
        defaults.put(constant.getValue().toString(), value.toString().replaceFirst(" \\(=.*", ""));
      }
    }
    for (Class<?> nested : keys.getClasses()) {
      collect(nested, defaults);
    }
  }

  /**
   * The expected values come from ProducerConfig, ReplicationConfigs, ZkConfigs, ServerLogConfigs
   * and LogConfig in Kafka 3.9.0.
   */
  @ParameterizedTest
  @CsvSource({
    "linger, 0ms",
    "batchBytes, 16384B",
    "pendingBytes, 33554432B",
    "inFlight, 5",
    "record.bytes.max, 1048576B",
    "request.deadline, 120000ms",
    "flush, none",
    "zookeeper.session.timeout, 18000ms",
    "replica.lag.time.max, 30000ms",
    "replica.fetch.wait.max, 500ms",
    "replica.fetch.max.bytes, 1048576B",
    "replica.fetch.in.flight, 1",
    "log.segment.bytes, 1073741824B",
    "log.retention.ms, 604800000ms",
    "log.retention.bytes, -1",
    "min.insync.replicas, 1",
    "unclean.leader.election.enable, false",
    "leader.imbalance.check.interval, 300s"
  })
  void shouldGiveIsrTheDefaultsOfKafka(String key, String value) {
    LogBackend isr = Lab.backend("isr");
    Setting<?> setting =
        isr.settings().stream().filter(one -> one.key().equals(key)).findAny().orElseThrow();

    assertThat(inEffect(preset("kafka-defaults"), isr, setting)).isEqualTo(setting.parse(value));
  }
}
