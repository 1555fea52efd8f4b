package io.rvi.bench.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.bench.os.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a bundle records about the git checkout that the program was built in. */
@Tag("slow")
final class SourceCommitTest {
  @TempDir Path root;

  private Path target;

  @BeforeEach
  void commit() throws IOException {
    assumeTrue(Commands.exists("git"), "git is not installed");
    assumeTrue(
        System.getenv("GIT_DIR") == null && System.getenv("GIT_INDEX_FILE") == null,
        "the environment points git at another repository");
    target = Files.createDirectories(root.resolve("benchmarks/target"));
    git("init -q");
    git("config user.name test");
    git("config user.email test@example.invalid");
    git("commit -q --no-gpg-sign --allow-empty -m empty");
  }

  @Test
  void shouldNotCountNewBundlesAsModifications() throws IOException {
    Files.createFile(Files.createDirectory(root.resolve("results")).resolve("new"));

    assertThat(SourceCommit.of(target).path("commit").asString()).isEqualTo(git("rev-parse HEAD"));
    assertThat(isModified()).isFalse();

    git("config status.showUntrackedFiles no");
    Files.createFile(root.resolve("New.java"));

    assertThat(isModified()).isTrue();
  }

  @Test
  void shouldNotCallACheckoutUnmodifiedIfGitFails() throws IOException {
    Files.writeString(root.resolve(".git/index"), "damaged");

    assertThat(isModified()).isTrue();
  }

  @Test
  void shouldNoticeMoreChangesThanAPipeHolds() throws IOException {
    for (int i = 0; i < 500; i++) {
      Files.createFile(root.resolve("x".repeat(200) + i));
    }

    assertThat(isModified()).isTrue();
  }

  @Test
  void shouldIgnoreARepositoryAroundAnUnpackedArchive() throws IOException {
    Path unpacked = Files.createDirectories(root.resolve("rvi/lib"));

    assertThat(SourceCommit.of(unpacked).path("commit").isNull()).isTrue();
  }

  private boolean isModified() {
    return SourceCommit.of(target).required("modified").booleanValue();
  }

  private String git(String arguments) {
    List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
    command.addAll(List.of(arguments.split(" ", -1)));
    return Commands.run(command.toArray(String[]::new)).strip();
  }
}
