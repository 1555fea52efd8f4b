package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.upgrade.Upgrade;
import java.io.UncheckedIOException;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Describes a bundle in one line of text, or as JSON. */
final class BundleText {
  private BundleText() {}

  /**
   * Returns the bundle's id, key and validity as one line. The caller must already have checked the
   * bundle's files, so a read failure is unexpected and is thrown unchecked.
   */
  static String line(Bundle bundle) {
    try {
      return bundle.id()
          + (bundle.isComplete() ? "  " + key(bundle) : "")
          + "  "
          + validity(bundle);
    } catch (BundleException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Like {@link #line}, but if the bundle is superseded, also names the bundle that replaces it.
   * This line accompanies a single figure, which is superseded along with its bundle.
   */
  static String lineWithSuccessor(Bundle bundle) throws BundleException {
    return bundle.id() + "  " + key(bundle) + "  " + validityAndSuccessor(bundle);
  }

  /** Returns a one-line summary of the whole bundle: its id, key and {@link #standing}. */
  static String summary(Bundle bundle) throws BundleException {
    return bundle.id() + "  " + key(bundle) + "  " + standing(bundle);
  }

  /**
   * Returns the bundle's status as text. The text gives the bundle's validity, names the bundle
   * that supersedes it, if any, and warns if its latencies come from cold JVMs.
   */
  static String standing(Bundle bundle) throws BundleException {
    return validityAndSuccessor(bundle)
        + (bundle.hasColdJvms() ? "; latencies from cold JVMs" : "");
  }

  private static String validityAndSuccessor(Bundle bundle) throws BundleException {
    return validity(bundle) + bundle.supersededBy().map(key -> "; superseded by " + key).orElse("");
  }

  private static String validity(Bundle bundle) throws BundleException {
    return bundle.isComplete() ? Upgrade.standing(bundle) : "INCOMPLETE";
  }

  /**
   * Returns the bundle's key, {@code rvi:<hex>}, which is the prefix of its result ids. If the
   * bundle is incomplete, dots replace the hex digits.
   */
  static String key(Bundle bundle) {
    return "rvi:"
        + bundle
            .digest()
            .map(digest -> digest.substring(0, ResultId.HEX_DIGITS))
            .orElse(".".repeat(ResultId.HEX_DIGITS));
  }

  /**
   * Checks the bundle's hashes and returns the problems found. Prints a note that lists any files
   * that the check ignores.
   */
  static List<String> verify(Bundle bundle, Terminal terminal) throws BundleException {
    List<String> ignored = bundle.desktopFiles();
    if (!ignored.isEmpty()) {
      terminal.say(
          "note: " + bundle.id() + ": ignored desktop files: " + String.join(", ", ignored));
    }
    return bundle.verify();
  }

  /** Warns of a bundle whose figures must not be used. */
  static void warnIfUnusable(Bundle bundle, Terminal terminal) {
    if (bundle.validity() == Validity.INVALID) {
      terminal.say(
          "warning: bundle "
              + bundle.id()
              + (bundle.isComplete() ? " is INVALID" : " is INCOMPLETE")
              + "; its figures must not be used");
    }
  }

  /**
   * Throws if the bundle is invalid. {@code use} is the verb for the error message, such as {@code
   * compared}.
   */
  static void requireUsable(Bundle bundle, String use) throws BundleException {
    if (bundle.validity() == Validity.INVALID) {
      String reasons = String.join("; ", bundle.reasons());
      throw new CliException(
          ExitCode.RUN_INVALID, "bundle " + bundle.id() + " must not be " + use + ": " + reasons);
    }
  }

  static void describe(Bundle bundle, ObjectNode node) throws BundleException {
    node.put("id", bundle.id());
    node.put("complete", bundle.isComplete());
    node.put("validity", bundle.validity().name());
    ArrayNode reasons = node.putArray("reasons");
    bundle.reasons().forEach(reasons::add);
    ArrayNode conditions = node.putArray("conditions");
    bundle.conditions().forEach(conditions::add);
    bundle.digest().ifPresentOrElse(d -> node.put("digest", d), () -> node.putNull("digest"));
    bundle.started().ifPresentOrElse(s -> node.put("started", s), () -> node.putNull("started"));
    node.put("coldJvms", bundle.hasColdJvms());
    node.put("supersededBy", bundle.supersededBy().orElse(null));
  }
}
