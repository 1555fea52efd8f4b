package io.rvi.reference.kafka.adapter;

import io.rvi.spi.StartException;
import java.io.File;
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

  /**
   * The system properties for OAuth allow-lists that the user has left unset. This class never
   * changes a list that the user has set.
   */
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
          && isPem(settings, store)
          && settings.getPassword(store + ".password") != null) {
        throw AttachSettings.refusal("a PEM store has no password; remove " + store + ".password");
      }
    }
    // Skip the check if a plug-in builds the TLS engine, because the plug-in has its own rules.
    if (protocol.endsWith("SSL") && settings.getClass("ssl.engine.factory.class") == null) {
      checkStores(settings);
    }
    if (protocol.startsWith("SASL")) {
      checkModules(settings);
      allow(URLS, settings.getString("sasl.oauthbearer.token.endpoint.url"));
      for (String key : List.of("file", "private.key.file", "template.file")) {
        String file = settings.getString("sasl.oauthbearer.assertion." + key);
        // Add the absolute path, because that is what Kafka looks for in the allow-list.
        allow(FILES, file == null ? null : new File(file).getAbsolutePath());
      }
    }
  }

  /** Refuses the combinations of keys that Kafka's own TLS engine refuses. */
  private static void checkStores(ProducerConfig settings) throws StartException {
    require(settings, "ssl.keystore.key", "ssl.keystore.certificate.chain");
    require(settings, "ssl.keystore.certificate.chain", "ssl.keystore.key");
    checkStore(settings, "ssl.keystore", "ssl.keystore.key");
    checkStore(settings, "ssl.truststore", "ssl.truststore.certificates");
    if (!isPem(settings, "ssl.keystore")) {
      require(settings, "ssl.keystore.location", "ssl.keystore.password");
    }
  }

  /**
   * Checks the settings of a key store or trust store. The store must be either a file or PEM text.
   * {@code inline} names the setting that holds the PEM text.
   */
  private static void checkStore(ProducerConfig settings, String store, String inline)
      throws StartException {
    if (isSet(settings, inline) && !isPem(settings, store)) {
      throw AttachSettings.refusal(inline + " holds PEM text; set " + store + ".type=PEM");
    }
    if (isSet(settings, inline) && isSet(settings, store + ".location")) {
      throw AttachSettings.refusal(
          "both " + inline + " and " + store + ".location are set; remove one of them");
    }
    require(settings, store + ".password", store + ".location");
  }

  private static void require(ProducerConfig settings, String key, String companion)
      throws StartException {
    if (isSet(settings, key) && !isSet(settings, companion)) {
      throw AttachSettings.refusal(key + " needs " + companion + "; set both or neither");
    }
  }

  private static boolean isSet(ProducerConfig settings, String key) {
    return settings.values().get(key) != null;
  }

  private static boolean isPem(ProducerConfig settings, String store) {
    return "PEM".equals(settings.getString(store + ".type"));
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
    // GSSAPI means Kerberos, which none of Kafka's own login modules supports.
    if (settings.getString("sasl.mechanism").equals("GSSAPI")
        && modules.stream()
            .allMatch(one -> one.getLoginModuleName().startsWith("org.apache.kafka."))) {
      throw AttachSettings.refusal(
          "set sasl.mechanism, in the singular, to fit the login module; the default is Kerberos");
    }
  }

  /**
   * Adds an entry to an allow-list, unless the user has set that list. This is safe because the
   * lists guard against untrusted settings, whereas these settings come from the user.
   */
  private static void allow(String list, @Nullable String entry) {
    if (entry != null && UNSET.contains(list)) {
      System.setProperty(list, entry + "," + System.getProperty(list, ""));
    }
  }
}
