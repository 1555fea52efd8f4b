package io.rvi.reference.kafka.adapter;

import io.rvi.spi.StartException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.security.JaasContext;
import org.jspecify.annotations.Nullable;

/** Checks a user's TLS and SASL settings, because Kafka's own errors do not name the bad key. */
final class AttachLogin {
  private static final String URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
  private static final String FILES = "org.apache.kafka.sasl.oauthbearer.allowed.files";

  /** The allow-lists that the user has not set. One that is set stays as it is. */
  private static final List<String> UNSET =
      Stream.of(URLS, FILES).filter(list -> System.getProperty(list) == null).toList();

  private AttachLogin() {}

  static boolean isAllowList(String property) {
    return property.equals(URLS) || property.equals(FILES);
  }

  static void prepare(ProducerConfig settings) throws StartException {
    String protocol = settings.getString("security.protocol").toUpperCase(Locale.ROOT);
    for (String store : List.of("ssl.truststore", "ssl.keystore")) {
      if (protocol.endsWith("SSL")
          && "PEM".equals(settings.getString(store + ".type"))
          && settings.getPassword(store + ".password") != null) {
        throw AttachSettings.refusal("a PEM store has no password; remove " + store + ".password");
      }
    }
    if (protocol.startsWith("SASL")) {
      checkModules(settings);
      allow(URLS, settings.getString("sasl.oauthbearer.token.endpoint.url"));
      for (String key : List.of("file", "private.key.file", "template.file")) {
        allow(FILES, settings.getString("sasl.oauthbearer.assertion." + key));
      }
    }
  }

  private static void checkModules(ProducerConfig settings) throws StartException {
    List<AppConfigurationEntry> modules;
    try {
      modules = JaasContext.loadClientContext(settings.values()).configurationEntries();
    } catch (RuntimeException e) {
      throw AttachSettings.refusal(
          "sasl.jaas.config, or the JAAS file in KAFKA_OPTS, is missing or malformed; put each"
              + " option's value in double quotes, and end the entry with a semicolon");
    }
    // None of Kafka's own login modules is for Kerberos.
    if (settings.getString("sasl.mechanism").equals("GSSAPI")
        && modules.stream()
            .allMatch(one -> one.getLoginModuleName().startsWith("org.apache.kafka."))) {
      throw AttachSettings.refusal(
          "set sasl.mechanism, in the singular, to fit the login module; the default is Kerberos");
    }
  }

  /**
   * Extends an allow-list. The lists guard against untrusted settings, but these are the user's.
   */
  private static void allow(String list, @Nullable String entry) {
    if (entry != null && UNSET.contains(list)) {
      System.setProperty(list, entry + "," + System.getProperty(list, ""));
    }
  }
}
