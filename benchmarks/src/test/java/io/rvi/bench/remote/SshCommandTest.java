package io.rvi.bench.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rvi.bench.os.Digests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that text from the user is never interpreted as code or as an option. The remote command
 * runs in a real local shell.
 */
@Tag("slow")
final class SshCommandTest {
  private static final HostSpec.Login LOGIN = new HostSpec.Login("", "", "");
  private static final HostSpec PLAIN = new HostSpec("a", LOGIN, "", "~", "java", false);

  private static final String JAVA = System.getProperty("java.home") + "/bin/java";

  @TempDir private Path home;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-oProxyCommand=x",
        "-F",
        "u@-v",
        "-u@a",
        "a b",
        "a;b",
        "$(x)",
        "`x`",
        "a\nb",
        "a:22",
        "",
        "a=",
        "a=-x",
        "a=$(x)"
      })
  void shouldRejectAnEntryThatIsMoreThanANameAndAnAddress(String entry) {
    assertThatIllegalArgumentException().isThrownBy(() -> PLAIN.at(entry));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a\nb", "a:b", "a\"b"})
  void shouldRejectAPathThatCannotTravel(String path) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> at(path, "java"))
        .withMessageContaining("not a usable path");
  }

  @Test
  void shouldPassOnlyTheDestinationAndLoginToSsh() {
    HostSpec.Login login = new HostSpec.Login("-my config", "2222", "-my key");
    List<String> line =
        new SshCommand(new HostSpec("me@db-1", login, "10.0.0.5", "/my work", "/my/java", true))
            .line();
    List<String> plain = new SshCommand(PLAIN).line();

    assertThat(line)
        .endsWith(
            "-F",
            "-my config",
            "-p",
            "2222",
            "-i",
            "-my key",
            "--",
            "me@db-1",
            plain.get(plain.size() - 1));
    assertThat(String.join(" ", line))
        .doesNotContain("10.0.0.5", "/my work", "/my/java", "StrictHostKeyChecking");
    assertThat(AgentScript.SCRIPT).doesNotContain("'", "\\", "!", "\n");
  }

  @ParameterizedTest
  @EnabledOnOs(OS.LINUX)
  @ValueSource(
      strings = {
        "a b",
        "$(touch pwned)",
        "`touch pwned`",
        "x'; touch pwned; '",
        "-p",
        "*",
        "a\\n $HOME"
      })
  void shouldTakeAnyWorkDirectoryLiterally(String work) throws IOException {
    Path jar = Files.writeString(home.resolve("some.jar"), "content");

    Path cached = cache(at(work, JAVA), jar);

    assertThat(cached)
        .hasContent("content")
        .hasParentRaw(home.toRealPath().resolve(work).resolve("rvi-work/cache"));
    assertThat(home.toFile().list()).containsExactlyInAnyOrder("some.jar", work);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldTakeTheJavaCommandLiterally() throws IOException {
    Path jar = Files.writeString(home.resolve("some.jar"), "content");

    assertThatIOException()
        .isThrownBy(() -> cache(at("~", "sh; touch pwned"), jar))
        .withMessageStartingWith("Java: no JDK: sh; touch pwned was not found");
    assertThat(home.toFile().list()).containsExactly("some.jar");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldCopyAFileOnlyIfTheCacheLacksItsContent() throws IOException {
    Path jar = Files.writeString(home.resolve("some.jar"), "content");
    Path cached = cache(at("~", JAVA), jar);
    Object inode = Files.getAttribute(cached, "unix:ino");

    assertThat(cached).hasFileName(Digests.sha256(jar) + ".jar");
    assertThat(Files.getAttribute(cache(at("~", JAVA), jar), "unix:ino")).isEqualTo(inode);
    Files.writeString(cached, "damaged");
    assertThat(cache(at("~", JAVA), jar)).hasContent("content");
  }

  @Test
  void shouldNeverBecomeTheUsersControlMaster() {
    assertThat(new SshCommand(PLAIN).line()).containsSequence("-o", "ControlMaster=no");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldDeleteAStalledCopyWhenItsTimeIsUp() throws IOException, InterruptedException {
    Process shell = shell(PLAIN);
    try {
      String input = AgentScript.settings(at("~", JAVA)) + "\nsome.jar 100 1\npart";
      shell.getOutputStream().write(input.getBytes(StandardCharsets.UTF_8));
      shell.getOutputStream().flush();

      shell.waitFor();
      assertThat(home.resolve("rvi-work/cache")).isEmptyDirectory();
    } finally {
      shell.destroyForcibly();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldKeepTheAgentsCrashReportInTheWorkDirectory() throws IOException {
    Path java = Files.writeString(home.resolve("java"), "#!/bin/sh\necho \"rvi: ready $*\"\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    HostSpec host = at("a b", java.toString());

    try (AgentSession session = new AgentSession(host, shell(host))) {
      var unused = session.cache(List.of());
      assertThat(session.start("Main"))
          .contains("-XX:ErrorFile=" + home.toRealPath() + "/a b/rvi-work/agent-%p.crash");
    }
  }

  /** The agent must know whether the user wrote the address, so it gets both. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldPassTheWrittenAndTheAcceptingAddressSeparately() throws IOException {
    Path java =
        Files.writeString(home.resolve("java"), "#!/bin/sh\nIFS=,; echo \"rvi: ready $*\"\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();

    for (String written : List.of("", "127.0.0.2")) {
      HostSpec host = new HostSpec("a", LOGIN, written, "~", java.toString(), false);
      try (AgentSession session = new AgentSession(host, shell(host))) {
        var unused = session.cache(List.of());
        assertThat(session.start("Main")).endsWith("/rvi-work," + written + ",false,,::1");
      }
    }
  }

  private static HostSpec at(String work, String java) {
    return new HostSpec("a", LOGIN, "", work, java, false);
  }

  /** Passes the last argument of ssh to a shell in the home directory, as sshd does. */
  private Process shell(HostSpec host) throws IOException {
    List<String> line = new SshCommand(host).line();
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", line.get(line.size() - 1));
    shell.environment().put("HOME", home.toString());
    shell.environment().put("SSH_CONNECTION", "::1 50000 ::1 22");
    return shell.directory(home.toFile()).start();
  }

  private Path cache(HostSpec host, Path file) throws IOException {
    try (AgentSession session = new AgentSession(host, shell(host))) {
      return session.cache(List.of(Upload.of(file))).get(0);
    }
  }
}
