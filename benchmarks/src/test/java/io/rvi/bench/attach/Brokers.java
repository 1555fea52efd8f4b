package io.rvi.bench.attach;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.host.PortPool;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Waits;
import io.rvi.spi.Settings;
import io.rvi.spi.server.ServerBackend;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Real Kafka servers on the loopback interface. They are started as a user would start them, not
 * through rvi's lab. Their directory contains the scripts {@code start.sh} and {@code stop.sh}.
 * Each server exits when this JVM does.
 */
final class Brokers {
  static final String PASSWORD = "planted-Pw-7391";
  static final String STORE_PASSWORD = "planted-Store-2846";

  private static final String TOKEN_KEY = "k".repeat(32);
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
  private static final String CONTROLLER = "100";
  private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");

  final Path directory;

  private final PortPool ports = new PortPool(new Random());
  private final List<String> servers = new ArrayList<>();
  private final List<String> plainAddresses = new ArrayList<>();
  private String securedAddress = "";
  private String controller = "";
  private @Nullable Admin admin;

  Brokers(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
    for (String file : List.of("start.sh", "stop.sh", "kafka-2.8.xml")) {
      try (InputStream in = Objects.requireNonNull(Brokers.class.getResourceAsStream(file))) {
        Files.copy(in, directory.resolve(file));
      }
    }
    Files.writeString(directory.resolve("owner.pid"), "" + ProcessHandle.current().pid());
    Files.writeString(directory.resolve("java.path"), JDK.resolve("java").toString());
  }

  /** Starts brokers 0, 1 and 2 without security. They detect a failure within seconds. */
  void startThree() throws Exception {
    controller = ports.take().toString();
    String common =
        """
        controller.quorum.voters=%s@%s
        controller.listener.names=CONTROLLER
        listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
        broker.heartbeat.interval.ms=300
        broker.session.timeout.ms=3000
        replica.lag.time.max.ms=3000
        min.insync.replicas=2
        unclean.leader.election.interval.ms=1000
        """
            .formatted(CONTROLLER, controller);
    startCurrent(
        CONTROLLER, common + "process.roles=controller\nlisteners=CONTROLLER://" + controller);
    for (int id = 0; id < 3; id++) {
      plainAddresses.add(ports.take().toString());
      startCurrent(
          "" + id,
          common + "process.roles=broker\nlisteners=PLAINTEXT://" + plainAddresses.get(id));
    }
    awaitBrokers(3);
  }

  /**
   * Starts broker 0 with SASL_SSL. The users {@code rvi} and {@code slow} each have one ACL, on the
   * prefix {@code rvi-}. The user {@code writer} may not read.
   */
  void startSecured() throws Exception {
    String keys = directory.resolve("keys.p12").toString();
    createStore(keys);
    Files.writeString(
        directory.resolve("jwks.json"),
        "{\"keys\":[{\"kty\":\"oct\",\"kid\":\"1\",\"k\":\"%s\"}]}".formatted(base64(TOKEN_KEY)));
    controller = ports.take().toString();
    plainAddresses.add(ports.take().toString());
    securedAddress = ports.take().toString();
    startCurrent(
        "0",
        """
        process.roles=broker,controller
        controller.quorum.voters=0@%1$s
        controller.listener.names=CONTROLLER
        listeners=CONTROLLER://%1$s,PLAINTEXT://%2$s,SASL_SSL://%3$s
        listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL
        ssl.keystore.location=%4$s
        ssl.keystore.password=%5$s
        sasl.enabled.mechanisms=PLAIN,OAUTHBEARER
        listener.name.sasl_ssl.oauthbearer.sasl.jaas.config=\
        org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
        listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class=\
        org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler
        sasl.oauthbearer.jwks.endpoint.url=%7$s
        sasl.oauthbearer.expected.audience=kafka
        sasl.oauthbearer.expected.issuer=test
        listener.name.sasl_ssl.plain.sasl.jaas.config=\
        org.apache.kafka.common.security.plain.PlainLoginModule required \
        user_rvi="%6$s" user_slow="%6$s" user_writer="%6$s";
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        super.users=User:ANONYMOUS
        """
            .formatted(
                controller,
                plainAddresses.get(0),
                securedAddress,
                keys,
                STORE_PASSWORD,
                PASSWORD,
                tokenKeys()));
    awaitBrokers(1);
    admin()
        .createAcls(
            List.of(
                allow("rvi", AclOperation.ALL),
                allow("slow", AclOperation.ALL),
                allow("writer", AclOperation.CREATE),
                allow("writer", AclOperation.WRITE),
                allow("writer", AclOperation.DELETE)))
        .all()
        .get();
  }

  private String tokenKeys() {
    return directory.resolve("jwks.json").toUri().toString();
  }

  /** An OAuth token that a secured broker accepts. */
  String token(String user) throws Exception {
    long now = Instant.now().getEpochSecond();
    String claims =
        "{\"sub\":\"%s\",\"aud\":\"kafka\",\"iss\":\"test\",\"iat\":%d,\"exp\":%d}"
            .formatted(user, now, now + 3_600);
    String signed = base64("{\"alg\":\"HS256\",\"kid\":\"1\"}") + "." + base64(claims);
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(TOKEN_KEY.getBytes(UTF_8), mac.getAlgorithm()));
    return signed + "." + BASE64.encodeToString(mac.doFinal(signed.getBytes(UTF_8)));
  }

  private static String base64(String text) {
    return BASE64.encodeToString(text.getBytes(UTF_8));
  }

  /** Creates a key store with a new key and a certificate for the loopback address. */
  void createStore(String file) throws Exception {
    run(
        JDK.resolve("keytool").toString(),
        "-genkeypair",
        "-keyalg",
        "EC",
        "-dname",
        "CN=broker",
        "-ext",
        "san=ip:127.0.0.1",
        "-keystore",
        file,
        "-storepass",
        STORE_PASSWORD);
  }

  private static AclBinding allow(String user, AclOperation operation) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, "rvi-", PatternType.PREFIXED),
        new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
  }

  /** Starts broker 0 on Kafka 2.8, together with its ZooKeeper. */
  void startOld() throws Exception {
    run(
        "mvn",
        "-B",
        "-q",
        "-f",
        "kafka-2.8.xml",
        "dependency:build-classpath",
        "-Dmdep.outputFile=jars");
    String jars = Files.readString(directory.resolve("jars")).strip();
    int zooKeeper = ports.take().port();
    Files.writeString(
        directory.resolve("zk.properties"),
        "dataDir=zk\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\nclientPort="
            + zooKeeper);
    start("zk", jars, "org.apache.zookeeper.server.ZooKeeperServerMain", "zk.properties");
    plainAddresses.add(ports.take().toString());
    Files.writeString(
        directory.resolve("0.properties"),
        "broker.id=0\nlog.dirs=0\nlog.cleaner.enable=false\nzookeeper.connect=127.0.0.1:%d\nlisteners=PLAINTEXT://%s"
            .formatted(zooKeeper, plainAddresses.get(0)));
    start("0", jars, "kafka.Kafka", "0.properties");
    awaitBrokers(1);
  }

  private void startCurrent(String id, String settings) throws Exception {
    ServerBackend kafka = (ServerBackend) Lab.backend("kafka");
    String jars =
        kafka.install(Settings.resolve(kafka.settings(), Map.of())).files().stream()
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator));
    Files.writeString(
        directory.resolve(id + ".properties"),
        "node.id=%s\nlog.dirs=%s\nlog.cleaner.dedupe.buffer.size=2097152\n%s\n"
            .formatted(id, directory.resolve(id), settings));
    String cluster = UUID.nameUUIDFromBytes(directory.toString().getBytes(UTF_8)).toString();
    start(id, jars, "io.rvi.reference.kafka.adapter.ServerMain", id + ".properties", id, cluster);
  }

  private void start(String id, String jars, String... main) throws Exception {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-Xmx384m",
                "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + tokenKeys(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                "-cp",
                '"' + jars + '"'));
    arguments.addAll(List.of(main));
    Files.write(directory.resolve(id + ".args"), arguments);
    servers.add(id);
    start(id);
  }

  void start(Object id) throws Exception {
    run("sh", "start.sh", id.toString());
  }

  /** Restarts the only broker with one more setting. */
  void restartWith(String setting) throws Exception {
    stop(0, "TERM");
    Files.writeString(directory.resolve("0.properties"), "\n" + setting, StandardOpenOption.APPEND);
    start(0);
    awaitBrokers(1);
  }

  void stop(Object id, String signal) throws Exception {
    run("sh", "stop.sh", id.toString(), signal);
  }

  private void run(String... command) throws Exception {
    Path log = directory.resolve("command.log");
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    assertThat(process.waitFor(5, TimeUnit.MINUTES)).as("%s ends", List.of(command)).isTrue();
    assertThat(process.exitValue()).as("%s: %s", List.of(command), Files.readString(log)).isZero();
  }

  /** Returns an admin client with superuser rights. */
  Admin admin() {
    if (admin == null) {
      admin =
          Admin.create(
              Map.of(
                  "bootstrap.servers", plainAddress(),
                  "request.timeout.ms", 2_000,
                  "default.api.timeout.ms", 20_000,
                  "reconnect.backoff.max.ms", 200));
    }
    return admin;
  }

  String controllerAddress() {
    return controller;
  }

  String plainAddress() {
    return String.join(",", plainAddresses);
  }

  /** An address of this machine on which nothing listens. */
  String unusedAddress() throws Exception {
    return ports.take().toString();
  }

  /** Returns the client properties with which a user logs in to a secured broker. */
  String login(String user) {
    return """
        bootstrap.servers=%s
        security.protocol=SASL_SSL
        ssl.truststore.location=%s
        ssl.truststore.password=%s
        sasl.mechanism=PLAIN
        sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="%s" password="%s";
        """
        .formatted(securedAddress, directory.resolve("keys.p12"), STORE_PASSWORD, user, PASSWORD);
  }

  void awaitBrokers(int count) throws Exception {
    await(count + " brokers", () -> admin().describeCluster().nodes().get().size() == count);
  }

  /** Waits for a condition, and tolerates a cluster that fails to respond in the meantime. */
  static void await(String what, Waits.Condition condition) throws Exception {
    Waits.until(
        what,
        () -> {
          Waits.pace(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(100));
          try {
            return condition.holds();
          } catch (ExecutionException unanswered) {
            return false;
          }
        });
  }

  Set<String> topics() throws Exception {
    return admin().listTopics().names().get();
  }

  TopicDescription describe(String topic) throws Exception {
    return Objects.requireNonNull(
        admin().describeTopics(List.of(topic)).allTopicNames().get().get(topic));
  }

  void stopAll() throws Exception {
    if (admin != null) {
      admin.close(Duration.ZERO);
    }
    for (String id : servers) {
      stop(id, "KILL");
    }
    ports.close();
  }
}
