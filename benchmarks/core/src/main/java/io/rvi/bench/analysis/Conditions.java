package io.rvi.bench.analysis;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedParity;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.figure.Validity;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/**
 * The conditions of a run, which apply to every figure in its report.
 *
 * @param command the command that repeats the run
 */
public record Conditions(
    Standing standing,
    RecordedSettings settings,
    RecordedEnvironment environment,
    RecordedParity parity,
    String command) {

  /**
   * A bundle's identity and validity.
   *
   * @param reasons why the bundle is not VALID
   */
  public record Standing(String id, String digest, Validity validity, List<String> reasons) {

    public Standing {
      reasons = List.copyOf(reasons);
    }

    /** The prefix of the bundle's result ids: {@code rvi:} and the first digits of its digest. */
    public String citation() {
      return "rvi:" + digest.substring(0, ResultId.HEX_DIGITS);
    }
  }

  /** Gives the text of a bundle's file. */
  public interface FileText<E extends IOException> {
    String read(String path) throws E;
  }

  /**
   * Reads the conditions from the files of a bundle, which need not be complete yet.
   *
   * @param has whether the bundle has a file
   */
  public static <E extends IOException> Conditions read(
      Standing standing, Predicate<String> has, FileText<E> files) throws E {
    RecordedSettings settings = RecordedSettings.of(Json.parse(files.read(RecordedSettings.PATH)));
    String command = "config/" + RunFiles.COMMAND;
    return new Conditions(
        standing,
        settings,
        new RecordedEnvironment(Json.parse(files.read(RecordedEnvironment.PATH))),
        new RecordedParity(Json.parse(files.read(RecordedParity.PATH))),
        has.test(command) ? files.read(command).strip() : settings.command());
  }
}
