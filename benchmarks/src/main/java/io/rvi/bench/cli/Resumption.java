package io.rvi.bench.cli;

import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.bundle.Places;
import io.rvi.bench.config.ShellWords;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.ResumeJournal;
import io.rvi.bench.run.RunIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the interrupted run that a user names, and builds the command that resumes a run. */
final class Resumption {
  private Resumption() {}

  /**
   * Finds the bundle to resume. The user may give its directory, its id, or the path of its
   * journal, which is the file that records the finished trials.
   *
   * @param root the directory in which ids are looked up
   */
  static Path bundle(String typed, String root, String home)
      throws IOException, NoSuchBundleException {
    String name = UserPaths.expand(typed, home);
    Path place = Places.real(Path.of(name));
    if (Files.isRegularFile(place)) {
      for (Path bundle : new BundleShelf(place.resolve("..").normalize()).directories()) {
        if (ResumeJournal.path(bundle).equals(place)) {
          return bundle;
        }
      }
    }
    // If the user named a directory of bundles, suggest the interrupted ones. The generic error
    // message would suggest the oldest bundle, whose run has probably finished.
    String interrupted =
        new BundleShelf(Path.of(name))
            .directories().stream()
                .filter(bundle -> Files.isRegularFile(ResumeJournal.path(bundle)))
                .map(bundle -> "--resume " + ShellWords.quoted(bundle.toString()))
                .collect(Collectors.joining(" or "));
    if (!interrupted.isEmpty()) {
      throw new NoSuchBundleException(name + " contains bundles; use " + interrupted);
    }
    return new BundleShelf(Path.of(UserPaths.expand(root, home))).find(name).directory();
  }

  /**
   * Returns the command that resumes a run, for a POSIX shell in this process's working directory.
   */
  static String command(PlannedRun run, Path bundle, boolean json) {
    List<String> words =
        new ArrayList<>(List.of("run", "--resume", bundle.toAbsolutePath().toString()));
    RunIdentity.hiddenOptions(run).forEach(option -> words.addAll(List.of("-P", option)));
    if (json) {
      words.add("--json");
    }
    return ShellCommand.of(words);
  }
}
