package io.rvi.reference.kafka.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.spi.StartException;
import io.rvi.spi.attach.ClientConfig;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the validation of TLS and SASL settings. No test opens a connection. */
final class AttachLoginTest {
  /**
   * Builds TLS settings from keys that are given without their {@code ssl.} prefix. A key that is
   * listed without a value is set to a dummy secret.
   */
  private static Map<String, String> tls(String keys) {
    Map<String, String> settings =
        new HashMap<>(Map.of("bootstrap.servers", "127.0.0.1:1", "security.protocol", "SSL"));
    for (String key : keys.split(" ", -1)) {
      String[] parts = key.split("=", 2);
      settings.put("ssl." + parts[0], parts.length == 2 ? parts[1] : "planted");
    }
    return settings;
  }

  private static AttachSettings check(Map<String, String> settings) throws StartException {
    return new AttachSettings(new ClientConfig(settings, Map.of(), Map.of(), List.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "keystore.type=PEM keystore.key, needs ssl.keystore.certificate.chain",
    "keystore.type=PEM keystore.certificate.chain, needs ssl.keystore.key",
    "keystore.key keystore.certificate.chain, set ssl.keystore.type=PEM",
    "keystore.type=PEM keystore.key keystore.certificate.chain keystore.location, remove one",
    "keystore.location, needs ssl.keystore.password",
    "keystore.password, needs ssl.keystore.location",
    "truststore.certificates, set ssl.truststore.type=PEM",
    "truststore.type=PEM truststore.certificates truststore.location, remove one",
    "truststore.password, needs ssl.truststore.location"
  })
  void shouldNameTheKeysOfAStoreThatKafkaRefuses(String keys, String remedy) {
    Map<String, String> settings = tls(keys);

    assertThatThrownBy(() -> check(settings))
        .isInstanceOf(StartException.class)
        .hasMessageContaining(remedy)
        .hasMessageNotContaining("planted");
    try (DefaultSslEngineFactory kafka = new DefaultSslEngineFactory()) {
      assertThatThrownBy(() -> kafka.configure(new AdminClientConfig(settings).values()))
          .isInstanceOf(KafkaException.class)
          .hasMessageContaining("specified");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "keystore.type=PEM keystore.key keystore.certificate.chain key.password",
        "keystore.type=PEM keystore.location",
        "keystore.location keystore.password",
        "truststore.type=PEM truststore.certificates",
        "truststore.location",
        "truststore.location truststore.password",
        "keystore.location engine.factory.class=java.lang.Object"
      })
  void shouldAcceptACompleteStore(String keys) {
    assertThatCode(() -> check(tls(keys))).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "private.key.file", "template.file"})
  void shouldAllowAnOAuthFileByItsAbsolutePath(String name) throws StartException {
    var unused =
        check(
            Map.of(
                "bootstrap.servers",
                "127.0.0.1:1",
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;",
                "sasl.oauthbearer.assertion." + name,
                name));

    assertThat(
            System.getProperty("org.apache.kafka.sasl.oauthbearer.allowed.files", "")
                .split(",", -1))
        .contains(Path.of(name).toAbsolutePath().toString());
  }
}
