package io.rvi.bench.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the script that starts rvi's agent on a remote host. The script runs in a local shell,
 * preceded by commands that imitate ssh or a login. The tests with a real sshd are in {@code
 * .ci/hosts}.
 */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
final class AgentSessionTest {
  private static final HostSpec.Login LOGIN = new HostSpec.Login("", "2222", "/keys/my key");
  private static final String JAVA_HOME = System.getProperty("java.home");
  private static final String SSH = "ssh -o BatchMode=yes -p 2222 -i '/keys/my key' ann@a ";
  private static final String BANNER =
      "echo 'NOTICE: Permission denied (to intruders), sessions are timed out' >&2; ";

  private static final String JAVA_8 =
      """
      case "$*" in
        *--enable*|*-Xlog*) echo "Unrecognized option" >&2; echo "A fatal exception" >&2; exit 1;;
      esac
      echo 'openjdk version "1.8.0_452"' >&2
      """;

  @TempDir private Path home;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "channel 0: open failed: connect failed: Connection refused | connection: unreachable",
        "ssh: connect to host a port 2222: No route to host | connection: unreachable",
        "ssh: Could not resolve hostname a: Name or service not known | connection: unreachable",
        "Host key verification failed. | connection: its host key is not known",
        "No user exists for uid 1234 | connection: ssh does not know the local user",
        "ann@a: Permission denied (publickey). | login: refused",
        "Received disconnect from a port 22:2: Too many authentication failures | login: refused"
      })
  void shouldQuoteTheLineOfSshThatGivesTheCause(String line, String start) {
    String ssh =
        "printf '%s\\r\\n' '" + line + "' 'Connection closed by UNKNOWN port 65535' >&2; exit 255";

    assertThat(failure(at("~", "java"), ssh))
        .startsWith(start + " (" + line + "); ")
        .endsWith("; to reproduce: " + SSH + "true");
  }

  @Test
  void shouldQuoteAnAccountThatRunsNoCommand() {
    assertThat(failure(at("~", "java"), "echo 'Please login as \"ubuntu\".'; exit 142"))
        .startsWith("login: the account ran no command")
        .contains("Please login as \"ubuntu\".");
  }

  @Test
  void shouldCallJava8TooOld() throws IOException {
    Path java = program("jdk8/bin/java", JAVA_8);

    assertThat(failure(at("~", "~/jdk8/bin/java"), "true"))
        .startsWith("Java: its Java is too old (openjdk version \"1.8.0_452\"); install")
        .endsWith(SSH + "'" + java + " -version'");
  }

  @Test
  void shouldQuoteAJavaThatDoesNotStart() throws IOException {
    Path java = program("java", "echo 'libjli.so: cannot open' >&2; exit 127");

    assertThat(failure(at("~", java.toString()), "true"))
        .startsWith("Java: " + java + " does not start (libjli.so: cannot open)");
  }

  @Test
  void shouldQuoteAnAgentThatDoesNotStart() {
    assertThat(failure(at("~", JAVA_HOME + "/bin/java"), "true"))
        .startsWith("Java: rvi's agent exited with code 1 (Error: Could not find or load main");
  }

  @Test
  void shouldQuoteWhyTheWorkDirectoryCannotBeMade() throws IOException {
    Files.createFile(home.resolve("file"));

    assertThat(failure(at("~/file", JAVA_HOME + "/bin/java"), "export LC_ALL=C"))
        .startsWith("work directory: cannot create")
        .contains("Not a directory", "set hostWork", SSH + "'mkdir -p ~/file/rvi-work && ")
        .doesNotContain("NOTICE");
  }

  @Test
  void shouldPreferJavaHomeUnlessItIsTooOld() throws IOException {
    program("new/bin/java", "echo 'rvi: ready of JAVA_HOME'");
    program("path/java", "echo 'rvi: ready of PATH'");
    program("old/bin/java", JAVA_8);

    assertThat(started("export JAVA_HOME=$HOME/new PATH=$HOME/path:$PATH"))
        .isEqualTo("of JAVA_HOME");
    assertThat(started("export JAVA_HOME=$HOME/old PATH=$HOME/path:$PATH")).isEqualTo("of PATH");
  }

  @Test
  void shouldStartAtTheHomeDirectoryWhateverTheLoginScriptDoes() throws IOException {
    Path file = Files.writeString(home.resolve("some.jar"), "content");
    String login = "mkdir project; cd project; echo 'rvi: welcome'; printf 'no line break'";

    try (AgentSession session = session(at("~", JAVA_HOME + "/bin/java"), login)) {
      assertThat(session.cache(List.of(Upload.of(file))).get(0))
          .hasParentRaw(home.toRealPath().resolve("rvi-work/cache"));
    }
    assertThat(home.resolve("project")).isEmptyDirectory();
  }

  @Test
  void shouldEndAJumpHostsProxyWithSsh() throws Exception {
    // This child keeps running after its parent has exited, as ssh -W does when its host does not
    // respond.
    String proxy = "mkfifo pipe; timeout 60 cat pipe >/dev/null 2>&1 & echo $! >pid";
    try (AgentSession session = session(at("~", JAVA_HOME + "/bin/java"), proxy)) {
      var unused = session.cache(List.of());
      ProcessHandle child =
          ProcessHandle.of(Long.parseLong(Files.readString(home.resolve("pid")).strip()))
              .orElseThrow();

      session.abort();

      assertThat(child.onExit().get().isAlive()).isFalse();
    }
  }

  @Test
  void shouldNameTheStageThatTheAgentReports() throws IOException {
    Path java =
        program(
            "java",
            "echo '" + AgentSession.failed(SetupStage.FIREWALL, "no nft; install it") + "'");

    try (AgentSession session = session(at("~", java.toString()), "true")) {
      var unused = session.cache(List.of());
      assertThatIOException()
          .isThrownBy(() -> session.start("Main"))
          .withMessage(
              "firewall: no nft; install it; to reproduce: " + SSH + "'sudo -n nft list tables'");
    }
  }

  private static HostSpec at(String work, String java) {
    return new HostSpec("ann@a", LOGIN, "", work, java, false);
  }

  private Path program(String name, String script) throws IOException {
    Path file = home.resolve(name);
    Files.createDirectories(file.resolve("..").normalize());
    assertThat(Files.writeString(file, "#!/bin/sh\n" + script + "\n").toFile().setExecutable(true))
        .isTrue();
    return file;
  }

  private AgentSession session(HostSpec host, String before) throws IOException {
    List<String> line = new SshCommand(host).line();
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", BANNER + before + "; " + line.get(line.size() - 1));
    shell.environment().put("HOME", home.toString());
    return new AgentSession(host, shell.directory(home.toFile()).start());
  }

  private String started(String before) throws IOException {
    return started(at("~", "java"), before);
  }

  private String started(HostSpec host, String before) throws IOException {
    try (AgentSession session = session(host, before)) {
      var unused = session.cache(List.of());
      return session.start("Absent");
    }
  }

  private String failure(HostSpec host, String before) {
    return String.valueOf(catchIOException(() -> started(host, before)).getMessage());
  }
}
