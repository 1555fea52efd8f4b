package io.rvi.reference.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.spi.Endpoint;
import io.rvi.spi.ParityItem;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import io.rvi.spi.server.ServerId;
import io.rvi.spi.server.ServerSite;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the generated Kafka configuration and how the backend reports it for comparisons. */
final class KafkaConfigurationTest {
  private static Settings settings(Map<String, String> given) {
    return Settings.resolve(KafkaSettings.ALL, given);
  }

  private static Properties broker(Map<String, String> given) throws Exception {
    Site site = new Site(new ServerId(ServerId.Role.NODE, 2), settings(given));
    String text = KafkaServers.launch(site, List.of()).files().values().iterator().next();
    Properties loaded = new Properties();
    loaded.load(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    return loaded;
  }

  @Test
  void shouldLeadEachPeerThroughItsOwnLink() throws Exception {
    assertThat(broker(Map.of()))
        .containsEntry("inter.broker.listener.name", "FROM2")
        .containsEntry("controller.quorum.voters", "1001@n2-to-ctl1:1")
        .containsEntry(
            "advertised.listeners",
            "CLIENT://clients:1,FROM1://n1-to-n2:1,FROM2://n2-to-n2:1,OBSERVER://n2-observer:1");
  }

  @Test
  void shouldDeriveTimersAndFlushing() throws Exception {
    assertThat(broker(Map.of("flush", "each")))
        .containsEntry("broker.session.timeout.ms", "612")
        .containsEntry("broker.heartbeat.interval.ms", "100")
        .containsEntry("replica.lag.time.max.ms", "612")
        .containsEntry("log.flush.interval.messages", "1");
    assertThat(broker(Map.of("flush", "none"))).doesNotContainKey("log.flush.interval.messages");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a\nlog.dirs=/elsewhere", "ends\\", " zoné 東"})
  void shouldKeepAValueAsText(String value) throws Exception {
    assertThat(broker(Map.of("broker.rack", value)))
        .containsEntry("broker.rack", value)
        .containsEntry("log.dirs", "data");
  }

  @Test
  void shouldSendProducerKeysOnlyToTheProducer() {
    Settings given = settings(Map.of("producer.linger.ms", "5", "producer.id.expiration.ms", "9"));

    assertThat(KafkaSettings.producer(given))
        .containsEntry("linger.ms", "5")
        .doesNotContainKey("id.expiration.ms");
    assertThat(KafkaSettings.server(given))
        .containsEntry("producer.id.expiration.ms", "9")
        .doesNotContainKey("producer.linger.ms");
    assertThat(KafkaParity.effective(given))
        .containsEntry(ParityItem.LINGER, "5ms, also when idle");
  }

  @ParameterizedTest
  @CsvSource({
    "socket.request.max.bytes, 104857600",
    "message.max.bytes, 1048588",
    "producer.max.request.size, 1048576",
    "producer.buffer.memory, 134217728",
    "producer.retries, 1000000",
    "leader.imbalance.check.interval.seconds, 300"
  })
  void shouldStateNoDifferenceForAKeyThatMakesNone(String key, String value) {
    Map<ParityItem, String> plain = KafkaParity.effective(settings(Map.of()));
    plain.remove(ParityItem.IMPLEMENTATION);

    assertThat(KafkaParity.effective(settings(Map.of(key, value)))).containsAllEntriesOf(plain);
  }

  @ParameterizedTest
  @CsvSource({
    "producer.batch.size, 16384, batchBytes, 16KiB",
    "message.max.bytes, 16384, batchBytes, 16KiB",
    "producer.buffer.memory, 33554432, pendingBytes, 32MiB",
    "producer.delivery.timeout.ms, 120000, request.deadline, 2min",
    "producer.max.in.flight.requests.per.connection, 2, inFlight, 2",
    "auto.leader.rebalance.enable, false, leader.imbalance.check.interval, 0ms",
    "leader.imbalance.check.interval.seconds, 7, leader.imbalance.check.interval, 7s"
  })
  void shouldStateANativeValueAsOtherBackendsStateTheirs(
      String key, String value, String common, String same) {
    ParityItem item =
        Stream.of(ParityItem.values())
            .filter(one -> one.key().equals(common))
            .findAny()
            .orElseThrow();

    assertThat(KafkaParity.effective(settings(Map.of(key, value))))
        .containsEntry(item, ParityItem.ofCommon(settings(Map.of(common, same))).get(item));
  }

  @ParameterizedTest
  @CsvSource({
    "none, batchBytes, 1KiB, 5",
    "each, batchBytes, 1KiB, 1",
    "each, inFlight, 5, 5",
    "each, producer.max.in.flight.requests.per.connection, 5, 5"
  })
  void shouldSendOneRequestAtATimeWithFsyncUnlessTold(
      String flush, String key, String value, String inFlight) {
    Settings given = settings(Map.of("flush", flush, key, value));

    assertThat(KafkaSettings.producer(given)).containsEntry(KafkaSettings.IN_FLIGHT, inFlight);
    assertThat(KafkaParity.effective(given)).containsEntry(ParityItem.IN_FLIGHT, inFlight);
  }

  @Test
  void shouldStateRetriesThatCanRunOut() {
    assertThat(KafkaParity.effective(settings(Map.of("producer.retries", "3"))))
        .containsEntry(ParityItem.RETRIES, "at most 3 times");
  }

  @ParameterizedTest
  @CsvSource({
    "failureDetection, 100ms, 100ms",
    "failureDetection, 7s, 7000ms",
    "broker.session.timeout, 1600ms, 1650ms",
    "replica.lag.time.max, 200ms, 600ms but 250ms for followers"
  })
  void shouldStateTheDetectionInEffect(String key, String value, String stated) {
    assertThat(KafkaParity.effective(settings(Map.of(key, value))))
        .containsEntry(ParityItem.FAILURE_DETECTION, stated);
  }

  @ParameterizedTest
  @CsvSource({
    "log.dirs, /x",
    "listeners, x",
    "inter.broker.listener.name, x",
    "producer.acks, 1",
    "log.flush.scheduler.interval.ms, 20",
    "log.cleanup.policy, compact",
    "log.cleanup.policy, 'delete, compact'",
    "consumer.fetch.min.bytes, 1",
    "inFlight, 6",
    "replicationWindow, 2",
    "broker.session.timeout, 150ms",
    "replica.fetch.wait.max, 1s"
  })
  void shouldRefuseWhatCannotTakeEffect(String key, String value) {
    assertThatThrownBy(() -> new KafkaBackend().derivedSettings(settings(Map.of(key, value)), 3))
        .isInstanceOf(SettingException.class)
        .hasMessageStartingWith("setting " + key + ":");
  }

  @ParameterizedTest
  @CsvSource({
    "producer.request.timeout.ms, 10001",
    "producer.linger.ms, 9001",
    "producer.linger.ms, soon",
    "producer.delivery.timeout.ms, 999",
    "producer.retries, 0",
    "producer.max.in.flight.requests.per.connection, 6"
  })
  void shouldRefuseProducerKeysThatConflict(String key, String value) {
    assertThatThrownBy(() -> KafkaSettings.producer(settings(Map.of(key, value))))
        .isInstanceOf(SettingException.class)
        .hasMessageStartingWith("setting " + key + ":");
  }

  @ParameterizedTest
  @CsvSource({
    "request.timeout.ms, 10000",
    "retries, 1",
    "max.in.flight.requests.per.connection, 5"
  })
  void shouldAcceptProducerKeysAtTheirLimits(String key, String value) {
    assertThat(KafkaSettings.producer(settings(Map.of("producer." + key, value))))
        .containsEntry(key, value);
  }

  @ParameterizedTest
  @CsvSource({
    "none, producer, none",
    "none, uncompressed, none",
    "lz4, producer, lz4",
    "lz4, uncompressed, lz4 from the producer and none in the log",
    "none, zstd, none from the producer and zstd in the log"
  })
  void shouldStateTheCompressionInEffect(String producer, String brokers, String stated) {
    Settings given =
        settings(Map.of("producer.compression.type", producer, "compression.type", brokers));

    assertThat(KafkaParity.effective(given)).containsEntry(ParityItem.COMPRESSION, stated);
  }

  @ParameterizedTest
  @CsvSource({"120s, 0, 30000", "5s, 0, 5000", "5s, 5, 4995"})
  void shouldLimitAClientsRequestTimeoutToItsDeadline(
      String deadline, String lingerMs, String timeoutMs) {
    Settings given =
        settings(
            Map.of(
                "producer.request.timeout.ms", "30000",
                "producer.linger.ms", lingerMs,
                "request.deadline", deadline));

    assertThat(KafkaSettings.clientProducer(given)).containsEntry("request.timeout.ms", timeoutMs);
  }

  @ParameterizedTest
  @CsvSource({"producer.delivery.timeout.ms, 999", "producer.linger.ms, 10000"})
  void shouldRefuseAClientWhoseOwnKeysConflict(String key, String value) {
    assertThatThrownBy(() -> KafkaSettings.clientProducer(settings(Map.of(key, value))))
        .isInstanceOf(SettingException.class)
        .hasMessageStartingWith("setting " + key + ":");
  }

  @Test
  void shouldGiveUpOnAConnectionAsSoonAsOnARequest() {
    assertThat(KafkaSettings.producer(settings(Map.of("failureDetection", "300ms"))))
        .containsEntry("request.timeout.ms", "1000")
        .containsEntry("socket.connection.setup.timeout.ms", "1000");
  }

  @Test
  void shouldDeclareAnUncleanElection() {
    String key = "unclean.leader.election.enable";
    KafkaBackend backend = new KafkaBackend();

    assertThat(backend.durabilityChanges(settings(Map.of(key, "TRUE")))).containsOnlyKeys(key);
    assertThat(backend.durabilityChanges(settings(Map.of(key, "false")))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "log.roll.ms, 20, 604800000",
    "log.roll.hours, 1, 168",
    "log.segment.bytes, 1048576, 1073741824",
    "log.index.size.max.bytes, 64, 10485760"
  })
  void shouldDeclareTheFsyncsOfShortSegments(String key, String low, String standard) {
    KafkaBackend backend = new KafkaBackend();
    Settings shortened = settings(Map.of(key, low, "flush", "none"));

    assertThat(backend.durabilityChanges(shortened).get(key)).contains("fsync", key + "=" + low);
    assertThat(backend.effective(shortened).get(ParityItem.UNAWAITED_FSYNC)).contains(key);
    assertThat(backend.durabilityChanges(settings(Map.of(key, low, "flush", "each")))).isEmpty();
    assertThat(backend.durabilityChanges(settings(Map.of(key, standard, "flush", "none"))))
        .isEmpty();
  }

  @Test
  void shouldHaveABufferForEveryBatchOfTheLargestTopic() {
    Map<String, String> producer = KafkaSettings.producer(settings(Map.of("batchBytes", "16MiB")));

    assertThat(Long.parseLong(producer.getOrDefault("buffer.memory", "0")))
        .isGreaterThan(10_000L * 6 * (16 << 20));
  }

  @Test
  void shouldStateWhatDoesNotFollowTheSharedSettings() {
    Map<ParityItem, String> stated =
        KafkaParity.effective(settings(Map.of("failureDetection", "100ms")));

    assertThat(stated.get(ParityItem.RETRY_PAUSE)).endsWith("after 1000 ms");
    assertThat(stated.get(ParityItem.IMPLEMENTATION)).contains("at least 1 s");
    assertThat(stated.get(ParityItem.LEADER_PLACEMENT)).contains("cannot spread them again");
  }

  /** Two brokers and a controller, whose host names say what each address is for. */
  private record Site(ServerId self, Settings settings) implements ServerSite {
    @Override
    public String cluster() {
      return "cluster";
    }

    @Override
    public List<ServerId> servers(ServerId.Role role) {
      return IntStream.rangeClosed(1, role == ServerId.Role.NODE ? 2 : 1)
          .mapToObj(number -> new ServerId(role, number))
          .toList();
    }

    @Override
    public Path dataDir() {
      return Path.of("data");
    }

    @Override
    public Path configFile(String name) {
      return Path.of(name);
    }

    @Override
    public Endpoint listen(ServerId server, String port) {
      return new Endpoint(server + "-" + port, 1);
    }

    @Override
    public Endpoint route(ServerId dialer, ServerId target, String port) {
      return new Endpoint(dialer + "-to-" + target, 1);
    }

    @Override
    public Endpoint clientRoute() {
      return new Endpoint("clients", 1);
    }
  }
}
