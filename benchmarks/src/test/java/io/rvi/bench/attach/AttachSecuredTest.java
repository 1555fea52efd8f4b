package io.rvi.bench.attach;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.terminal.ExitCode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Attaches to clusters with TLS, logins and ACLs. Every test also checks that no password was
 * revealed.
 */
@Tag("clusters")
@Tag("reference")
@SuppressWarnings("NullAway.Init") // JUnit's static set-up assigns the clusters.
final class AttachSecuredTest {
  /**
   * A topic that this run did not create. Its name has rvi's prefix, so the ACL would allow rvi to
   * change it.
   */
  private static final String FOREIGN = "rvi-0123456789abcdef0123-old-1";

  private static final String ONE = "replicas: 1\ntargets: {old: {client: old.properties}}";

  private static Brokers first;
  private static Brokers second;

  private Attach rvi;

  @BeforeAll
  static void startClusters(@TempDir Path directory) throws Exception {
    first = new Brokers(directory.resolve("first"));
    second = new Brokers(directory.resolve("second"));
    first.startSecured();
    second.startSecured();
    first.createStore("stranger.p12");
    first.admin().createTopics(List.of(new NewTopic(FOREIGN, 1, (short) 1))).all().get();
  }

  @AfterAll
  static void stopClusters() throws Exception {
    first.stopAll();
    second.stopAll();
  }

  @BeforeEach
  void createUser(@TempDir Path directory) throws Exception {
    rvi = new Attach(directory);
    rvi.write("targets.yaml", ONE);
    rvi.write("old.properties", first.login("rvi"));
  }

  @AfterEach
  void checkWhatIsLeft() throws Exception {
    rvi.finish();
    Brokers.await("only the foreign topic", () -> first.topics().size() <= 1);
    assertThat(first.topics()).containsExactly(FOREIGN);
    Brokers.await("no topic", () -> second.topics().isEmpty());
  }

  @Test
  void shouldCompareTwoClustersInABundleThatOtherCommandsRead() throws Exception {
    rvi.write(
        "driver.yaml",
        "driverClass: io.openmessaging.benchmark.driver.kafka.KafkaBenchmarkDriver\n"
            + "replicationFactor: 1\nreset: true\ntopicConfig: |\n  flush.messages=1\n"
            + "consumerConfig: |\n  group.id=orders\ncommonConfig: |\n"
            + second.login("rvi").indent(2));
    rvi.write(
        "targets.yaml",
        """
        replicas: 1
        consumers: 2
        targets:
          old: {client: old.properties}
          new: {driver: driver.yaml, protocol: raft}
        """);

    // Lengthen the run, because the comparison needs both clusters to sustain the rate. In the
    // preset's two seconds, a cold broker or one short stall of a shared machine is enough to miss
    // that rate.
    String output = rvi.smoke(ExitCode.FINE, "-P producers=2 -P warmup=5s -P duration=20s");

    assertThat(output)
        .contains("reset is ignored", "rvi does not use group.id", "peak rate 200 appends/s")
        .contains("relative to the first cluster", "UNEQUAL DURABILITY", "end-to-end");
    assertThat(rvi.run(0, "show attach --all"))
        .contains(
            "protocol unknown Raft (declared)", "waits for fsync no (reported) yes (reported)")
        .contains("It says nothing about their protocols");
    assertThat(rvi.figure("new/append.p50.ratio.within-run").marks())
        .contains(Mark.UNEQUAL_DURABILITY);
    assertThat(rvi.value("new/end-to-end.p50")).isPositive();
    assertThat(rvi.value("old/records.lost")).isZero();
    double promisedMb = Double.parseDouble(output.replaceFirst(".*? up to (\\S+) MB.*", "$1"));
    assertThat(rvi.value("old/records.intact") * 1_024 / 1e6).isBetween(0.3, promisedMb);
    assertThat(Attach.textOf(rvi.bundle().directory()))
        .doesNotContain("127.0.0.1", rvi.inputs.toString(), "old.properties");

    String id = rvi.bundle().id();
    assertThat(rvi.run(0, "verify " + id)).doesNotContain("error");
    assertThat(rvi.run(0, "show attach")).contains("Median latency");
    assertThat(rvi.run(0, "cite attach/new/append.p50"))
        .contains("existing cluster new, 1 replica, with fsync", "1 repetition on 1 cluster");
    assertThat(rvi.run(0, "compare attach#attach/old/append.p50 attach#attach/new/append.p50"))
        .contains("append.p50");
    assertThat(rvi.run(0, "review attach --p99 10ms --to review"))
        .containsIgnoringWhitespaces(
            "Existing cluster old:", "This run does not decide the p99 limit.");
  }

  @Test
  void shouldWriteNothingWithoutConsent() throws Exception {
    String output = rvi.run(ExitCode.USAGE, "attach ../in/targets.yaml");

    assertThat(output)
        .contains("topics rvi-", "peak rate 8000 appends/s", "confirm this plan with --yes");
    assertThat(first.topics()).containsExactly(FOREIGN);
  }

  @Test
  void shouldDeleteOnlyItsOwnTopicsAfterItWasKilled() throws Exception {
    rvi.startSmoke("-P duration=60s");
    rvi.awaitOutput("measuring latency");
    Brokers.await(
        "the run's topic", () -> first.topics().stream().anyMatch(name -> name.endsWith("-2")));
    rvi.process().destroyForcibly().waitFor();
    String left =
        first.topics().stream().filter(name -> name.endsWith("-2")).findAny().orElseThrow();

    assertThat(rvi.smoke(ExitCode.FINE, ""))
        .contains("Topics of an earlier run are deleted too: " + left);
  }

  private static void limit(String client, String kind, double value) throws Exception {
    ClientQuotaAlteration quota =
        new ClientQuotaAlteration(
            new ClientQuotaEntity(
                Map.of(ClientQuotaEntity.USER, "slow", ClientQuotaEntity.CLIENT_ID, client)),
            List.of(new ClientQuotaAlteration.Op(kind, value)));
    first.admin().alterClientQuotas(List.of(quota)).all().get();
  }

  @ParameterizedTest
  @CsvSource({"consumer, request_percentage, 0.0001", "producer, producer_byte_rate, 1"})
  void shouldNameAQuotaThatBlocksTheFirstCheck(String client, String kind, double value)
      throws Exception {
    limit(client, kind, value);
    // Limit each request to one record, so that a throttled producer leaves some partitions
    // unwritten.
    rvi.write(
        "driver.yaml",
        "%1$sConfig: client.id=%1$s\ncommonConfig: |\n".formatted(client)
            + (first.login("slow") + "max.request.size=1200").indent(2));
    rvi.write("targets.yaml", "replicas: 1\ntargets: {old: {driver: driver.yaml}}");

    assertThat(rvi.smoke(ExitCode.MACHINE, ""))
        .contains("QUOTA: the cluster throttled rvi before any load")
        .doesNotContain("advertised address");
  }

  @ParameterizedTest
  @ValueSource(strings = {"producer_byte_rate", "consumer_byte_rate"})
  void shouldReportAQuotaAsAQuota(String kind) throws Exception {
    limit(kind, kind, 20_000);
    rvi.write("old.properties", first.login("slow") + "client.id=" + kind);

    assertThat(rvi.smoke(ExitCode.FINE, "-P duration=5s -P consumers=1"))
        .contains("QUOTA: the cluster throttled");
    assertThat(rvi.figure("old/append.p50").value()).isNull();
    assertThat(rvi.figure("old/append.p50").marks()).containsExactly(Mark.QUOTA);
  }

  @Test
  void shouldLoadALoginPlugInFromTheTargetsClassPath() throws Exception {
    rvi.write(
        "old.properties",
        first.login("rvi").replaceFirst("org\\S+LoginModule", PlugInLogin.class.getName()));
    assertThat(rvi.smoke(ExitCode.CONFIGURATION, "")).contains("classPath");

    Path classes =
        Path.of(PlugInLogin.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    rvi.write("targets.yaml", ONE.replace("}}", ", classPath: ['" + classes + "']}}"));
    assertThat(rvi.run(ExitCode.USAGE, "attach ../in/targets.yaml")).contains("with 1 broker");
  }

  @Test
  void shouldLogInWithOAuthUnlessTheUsersAllowListForbidsIt() throws Exception {
    String token = first.token("rvi");
    byte[] reply = ("{\"access_token\":\"" + token + "\"}").getBytes(StandardCharsets.UTF_8);
    HttpServer issuer =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    issuer.createContext(
        "/token",
        exchange -> {
          exchange.sendResponseHeaders(200, reply.length);
          exchange.getResponseBody().write(reply);
          exchange.close();
        });
    issuer.start();
    try {
      rvi.write(
          "old.properties",
          first.login("rvi")
              + """
    sasl.mechanism=OAUTHBEARER
    sasl.login.callback.handler.class=%1$sCallbackHandler
    sasl.jaas.config=%1$sModule required clientId="ops" clientSecret="planted";
    sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:%2$d/token
    """
                  .formatted(
                      "org.apache.kafka.common.security.oauthbearer.OAuthBearerLogin",
                      issuer.getAddress().getPort()));
      assertThat(rvi.run(ExitCode.USAGE, "attach ../in/targets.yaml")).contains("with 1 broker");

      String withSecret = Files.readString(rvi.inputs.resolve("old.properties"));
      rvi.write("assertion.jwt", token);
      rvi.write(
          "old.properties",
          withSecret
              + """
    sasl.oauthbearer.jwt.retriever.class=org.apache.kafka.common.security.oauthbearer.JwtBearerJwtRetriever
    sasl.oauthbearer.assertion.file=assertion.jwt
    """);
      assertThat(rvi.run(ExitCode.USAGE, "attach ../in/targets.yaml")).contains("with 1 broker");

      rvi.write("old.properties", withSecret);
      String list = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
      rvi.environment.put("KAFKA_OPTS", "-D" + list + "=file:///planted");
      assertThat(rvi.smoke(ExitCode.CONFIGURATION, "")).contains(list);
    } finally {
      issuer.stop(0);
    }
  }

  @Test
  void shouldReadAJaasFileAndAProvidersFileAndNoteUnknownKeys() throws Exception {
    String[] parts = first.login("rvi").split("sasl.jaas.config=", 2);
    rvi.write("jaas.conf", "KafkaClient { " + parts[1] + " };");
    rvi.environment.put(
        "KAFKA_OPTS", "-Djava.security.auth.login.config=../in/jaas.conf -javaagent:planted.jar");
    rvi.write("secrets", "store=" + Brokers.STORE_PASSWORD);
    rvi.write(
        "old.properties",
        "# compression.codec\ncompression.codec=lz4\nplanted\n"
            + parts[0].replace(Brokers.STORE_PASSWORD, "${f:secrets:store}")
            + "config.providers=f\nconfig.providers.f.class=org.apache.kafka.common.config.provider.FileConfigProvider");

    assertThat(rvi.smoke(ExitCode.FINE, "-P rates=none"))
        .contains("keys on lines 2 and 3,", "word 2 of KAFKA_OPTS is ignored");
  }

  @Test
  void shouldGiveTheSteadyRateAsALowerBoundIfItsOwnBufferEndsTheSweep() throws Exception {
    rvi.write("old.properties", first.login("rvi") + "buffer.memory=4000000");
    rvi.write(
        "targets.yaml",
        ONE + "\nrecordBytes: 8KiB\nrates: 50000\nrateTime: 1s\nrateLatencyMax: 5s");

    assertThat(rvi.smoke(ExitCode.FINE, "-P warmup=5s -P duration=20s"))
        .contains("Highest offered rate that met");
    assertThat(rvi.value("old/sweep.sustained")).isEqualTo(100);
    assertThat(rvi.figure("old/sweep.sustained").atLeast()).isTrue();
  }

  @Test
  void shouldSizeItsBufferForLargeBatches() throws Exception {
    rvi.write("old.properties", first.login("rvi") + "linger.ms=1\nbatch.size=1048576");

    assertThat(rvi.smoke(ExitCode.FINE, "-P partitions=200 -P rates=none")).doesNotContain("error");
    assertThat(rvi.value("old/records.unread")).isZero();
  }

  @Test
  void shouldCreateNoTopicThatItCannotDeleteAndBlameNoRestartForItsOwnRefusals() throws Exception {
    rvi.write("old.properties", second.login("rvi"));
    rvi.startSmoke("--watch 10m");
    rvi.awaitOutput("start your maintenance now");
    try {
      second.restartWith("delete.topic.enable=false");
      Brokers.await(
          "the end of the outage", () -> rvi.output().matches(".*resumed after \\d{4,} ms.*"));
      rvi.process().destroy();
      assertThat(rvi.awaitExit(128 + 15)).contains("remains on target old");
      assertThat(rvi.value("old/watch.failed")).isZero();
      assertThat(rvi.value("old/watch.unsent")).isPositive();

      assertThat(rvi.smoke(ExitCode.CONFIGURATION, ""))
          .contains("delete.topic.enable")
          .doesNotContain("peak rate");
      assertThat(second.topics()).hasSize(1);
    } finally {
      second.restartWith("delete.topic.enable=true");
      second.admin().deleteTopics(second.topics()).all().get();
    }
  }

  static Stream<Arguments> mistakes() throws Exception {
    String good = first.login("rvi");
    String quoted = '"' + Brokers.PASSWORD + '"';
    int setting = ExitCode.CONFIGURATION;
    return Stream.of(
        Arguments.of("refused the login", setting, good.replace(quoted, "\"planted-wrong\"")),
        Arguments.of("TLS handshake failed", setting, good.replace("keys.p12", "stranger.p12")),
        Arguments.of("lacks an ACL", setting, first.login("writer")),
        Arguments.of("double quotes", setting, good.replace(quoted, "\"a\" planted-rest\"")),
        Arguments.of("double quotes", setting, good.replace(" password=", "\npassword=")),
        Arguments.of("each ssl store", setting, good.replace(Brokers.STORE_PASSWORD, "planted-no")),
        Arguments.of("linger.ms has a value", setting, good + "linger.ms=" + Brokers.PASSWORD),
        Arguments.of("acks must be all", setting, good + "acks=1"),
        Arguments.of("set sasl.mechanism,", setting, good.replace("mechanism=", "mechanisms=")),
        Arguments.of("remove ssl.truststore.password", setting, good + "ssl.truststore.type=PEM"),
        Arguments.of(
            "check delivery.timeout.ms, linger.ms, request.timeout.ms",
            setting,
            good + "delivery.timeout.ms=10000"),
        Arguments.of(
            "interceptor.classes names", setting, good + "interceptor.classes=planted.Tap"),
        Arguments.of("exceed max.request.size", setting, good + "max.request.size=1024"),
        Arguments.of("bytes of buffer.memory", setting, good + "buffer.memory=20000"),
        Arguments.of(
            "not a controller's port",
            ExitCode.MACHINE,
            "bootstrap.servers=" + first.controllerAddress()),
        Arguments.of(
            "no broker responded",
            ExitCode.MACHINE,
            good + "bootstrap.servers=" + first.unusedAddress()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mistakes")
  void shouldGiveOneClearError(String complaint, int exitCode, String properties) throws Exception {
    rvi.write("old.properties", properties);

    // Only the case without read permission needs --yes, because rvi must create a topic to detect
    // that mistake.
    String consent = properties.equals(first.login("writer")) ? " --yes" : "";
    assertThat(rvi.run(exitCode, "attach ../in/targets.yaml --preset smoke --verbose" + consent))
        .containsOnlyOnce("error: ")
        .contains("error: target old (../in/old.properties): ", complaint);
  }

  @Test
  void shouldNameAPrefixThatNoAclCovers() throws Exception {
    rvi.write("targets.yaml", ONE.replace("}}", ", prefix: other-}}"));

    assertThat(rvi.smoke(ExitCode.CONFIGURATION, ""))
        .containsOnlyOnce("error: ")
        .contains("cannot create a topic: the user lacks an ACL");
  }
}
