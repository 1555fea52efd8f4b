package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Implements {@code rvi verify}, which checks the integrity and derived values of bundles.
 *
 * <p>It also checks the numbers and warning labels that are quoted in the sentences of derived
 * files. If a figure is removed from a file, {@code verify} detects that in only two ways: the
 * file's hash has changed, or {@code basis.json}, which records how each figure was measured, still
 * lists the figure.
 */
@Command(
    description = {
      "Check the hashes and derived values of bundles.",
      "Checks every file against the manifest, recomputes values, verdicts and marks from the raw"
          + " data, and checks the index. Without arguments, checks every bundle in the directory."
    })
final class VerifyCommand implements Callable<Integer> {
  @Mixin private final BundleOptions options;

  @Parameters(
      arity = "0..*",
      paramLabel = "BUNDLE",
      description = "Directories, ids or rvi:<hex> of bundles.")
  private List<String> names = List.of();

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  private final Context context;

  VerifyCommand(Context context) {
    this.context = context;
    this.options = new BundleOptions(context);
  }

  @Override
  public Integer call() throws BundleException, NoSuchBundleException {
    ObjectNode root = Json.object();
    boolean fine = true;
    for (String name : names.isEmpty() ? all() : names) {
      fine &= report(name, findings(name), root);
    }
    if (options.shelf().index().exists()) {
      fine &= report("index", options.shelf().index().verify(), root);
    }
    if (json) {
      context.terminal().out().print(Json.text(root));
    }
    return fine ? ExitCode.FINE : ExitCode.VERIFICATION;
  }

  private List<String> all() throws BundleException {
    List<String> all =
        options.shelf().directories().stream().map(path -> path.getFileName().toString()).toList();
    if (all.isEmpty()) {
      throw new CliException(
          ExitCode.USAGE,
          "there is no bundle to verify; \"rvi run\" creates one, or name a BUNDLE");
    }
    return all;
  }

  /** Reports the problems of one bundle or of the index, and returns true if there are none. */
  private boolean report(String name, List<String> findings, ObjectNode root) {
    ArrayNode node = root.putArray(name);
    findings.forEach(node::add);
    if (!json) {
      print(name, findings);
    }
    return findings.isEmpty();
  }

  private void print(String name, List<String> findings) {
    if (findings.isEmpty()) {
      context.terminal().print(name + ": as it was written");
    }
    findings.forEach(finding -> context.terminal().print(name + ": " + finding));
  }

  /**
   * Verifies a bundle and returns its problems. If the bundle cannot be opened, that is returned as
   * a problem instead of ending the command.
   */
  private List<String> findings(String name) throws NoSuchBundleException {
    try {
      Bundle bundle = options.findToVerify(name);
      List<String> findings = BundleText.verify(bundle, context.terminal());
      return findings.isEmpty() ? new Rederivation(bundle).verify() : findings;
    } catch (BundleException e) {
      return List.of(String.valueOf(e.getMessage()));
    }
  }
}
