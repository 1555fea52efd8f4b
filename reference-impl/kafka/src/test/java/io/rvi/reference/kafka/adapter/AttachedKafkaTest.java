package io.rvi.reference.kafka.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.spi.StartException;
import io.rvi.spi.attach.ClientConfig;
import io.rvi.spi.attach.ExistingCluster.Guarantees;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the interpretation of a cluster's reported settings and of its clients' exceptions. */
final class AttachedKafkaTest {
  private static Guarantees of(Map<String, String> reported) {
    return AttachedKafka.guarantees(
        new Config(
            reported.entrySet().stream()
                .map(one -> new ConfigEntry(one.getKey(), one.getValue()))
                .toList()));
  }

  @Test
  void shouldTakeKafkasGuaranteesFromItsTopicSettings() {
    assertThat(
            of(
                Map.of(
                    "min.insync.replicas", "2",
                    "flush.messages", "1",
                    "unclean.leader.election.enable", "false")))
        .isEqualTo(new Guarantees(2, true, false));
    assertThat(of(Map.of("flush.messages", "1000")).fsync()).isFalse();
    assertThat(of(Map.of("flush.messages", "1000", "flush.ms", "0")).fsync()).isNull();
    assertThat(of(Map.of())).isEqualTo(new Guarantees(null, null, null));
  }

  @Test
  void shouldLetWriteCachingOverrideKafkasSettings() {
    assertThat(
            of(Map.of("write.caching", "false", "min.insync.replicas", "1", "flush.messages", "9")))
        .isEqualTo(new Guarantees(null, true, null));
    assertThat(of(Map.of("write.caching", "true")).fsync()).isFalse();
  }

  @Test
  void shouldNameTheServersThatAProviderSupplies(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("servers"), "all=127.0.0.1:9092");
    Map<String, String> common =
        Map.of(
            "config.providers",
            "file",
            "config.providers.file.class",
            FileConfigProvider.class.getName(),
            "bootstrap.servers",
            "${file:" + file + ":all}");

    assertThat(new AttachSettings(new ClientConfig(common, Map.of(), Map.of(), List.of())).servers)
        .containsExactly("127.0.0.1:9092");
  }

  @Test
  void shouldPassOnNoTextOfAnUnknownFailure() {
    StartException explained =
        AttachFailures.explain(
            "connect", new KafkaException("planted", new IllegalArgumentException("planted")));

    assertThat(explained)
        .hasNoCause()
        .hasMessageContaining("IllegalArgumentException")
        .hasMessageNotContaining("planted");
  }

  @Test
  void shouldGiveASubtypeItsOwnRemedy() {
    assertThat(AttachFailures.explain("write", new ClusterAuthorizationException("")))
        .hasMessageContaining("IdempotentWrite");
    assertThat(AttachFailures.explain("write", new BufferExhaustedException("")))
        .hasMessageContaining("buffer.memory");
  }
}
