package io.rvi.bench.bundle;

import io.rvi.bench.os.ToolRun;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Asks git which commit a program was built from, and whether its sources were modified. */
final class SourceCommit {
  /**
   * The timeout for a git query, which normally takes milliseconds. It keeps a hung query from
   * blocking the run.
   */
  private static final Duration GIT_WAIT_MAX = Duration.ofSeconds(5);

  private SourceCommit() {}

  /** Describes the checkout that contains this program's jar or class directory. */
  static ObjectNode ofThisProgram() {
    try {
      Path own =
          Path.of(SourceCommit.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return of(Objects.requireNonNullElse(own.getParent(), own));
    } catch (URISyntaxException e) {
      return none();
    }
  }

  /** Describes the checkout of a program whose jar is in the given directory. */
  static ObjectNode of(Path directory) {
    // Use the commit only if the program runs from its build directory. An unpacked distribution
    // may lie inside an unrelated git repository.
    Optional<String> commit =
        git(directory, "rev-parse", "--show-prefix")
            .filter(prefix -> prefix.matches(".*benchmarks/(analysis/)?target/"))
            .flatMap(prefix -> git(directory, "rev-parse", "HEAD"));
    if (commit.isEmpty()) {
      return none();
    }
    // New bundles under results/ do not count as modified sources. If git fails, the sources count
    // as modified, because nothing shows that they equal the commit.
    boolean isClean =
        git(directory, "status", "--porcelain", "-unormal", "--", ":(top)", ":(top,exclude)results")
            .filter(String::isEmpty)
            .isPresent();
    return Json.object().put("commit", commit.get()).put("modified", !isClean);
  }

  private static ObjectNode none() {
    return Json.object().putNull("commit").put("note", "not run from a git checkout");
  }

  /** Returns git's output, or empty if git is missing, fails or times out. */
  private static Optional<String> git(Path directory, String... arguments) {
    // Without this option, killing git on a timeout could leave the user's index locked.
    ProcessBuilder builder = new ProcessBuilder("git", "--no-optional-locks");
    builder.command().addAll(List.of(arguments));
    try {
      return ToolRun.toEnd(builder.directory(directory.toFile()), GIT_WAIT_MAX)
          .filter(exit -> exit.code() == 0)
          .map(exit -> exit.output().strip());
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
