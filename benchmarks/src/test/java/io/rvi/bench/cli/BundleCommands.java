package io.rvi.bench.cli;

import io.rvi.bench.result.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The commands that read a release's published bundles. All combinations would take many minutes.
 * The smallest current bundle therefore gets every form under each of its names, and the others get
 * the forms that depend most on a bundle's contents, under their names in turn.
 */
final class BundleCommands {
  private static final List<String> FOR_EVERY_BUNDLE =
      List.of(
          "show BUNDLE",
          "cite BUNDLE#FIGURE",
          "export BUNDLE --format csv",
          "export BUNDLE --format hgrm --to OUTPUT",
          "export BUNDLE --format omb-strict --to OUTPUT");

  private static final List<String> FOR_CURRENT_BUNDLES =
      List.of(
          "show BUNDLE EXPERIMENT",
          "cite NAME",
          "cite NAME#FIGURE",
          "cite FIGURE",
          "compare BUNDLE BUNDLE",
          "review BUNDLE");

  /** Other steps of the gate verify every bundle and write its report. */
  private static final List<String> FOR_THE_SMALLEST =
      List.of(
          "show BUNDLE --all",
          "show BUNDLE --json",
          "show BUNDLE#FIGURE",
          "cite BUNDLE --json",
          "cite BUNDLE --style text",
          "cite BUNDLE --style bibtex",
          "cite BUNDLE --style cff",
          "cite BUNDLE --style csl",
          "export BUNDLE --format omb --to OUTPUT",
          "report BUNDLE",
          "report BUNDLE --format html",
          "report BUNDLE --format adr",
          "report BUNDLE --to OUTPUT",
          "verify BUNDLE");

  /** A bundle as {@code show --json} lists it, with the ids of its figures that have a value. */
  private record Published(JsonNode listed, List<String> figures, long bytes) {
    String text(String field) {
      return listed.required(field).asString();
    }

    boolean isCurrent() {
      return listed.required("supersededBy").isNull();
    }

    /** The names that select this bundle even after it has been superseded. */
    List<String> lastingNames() {
      return List.of(text("id"), "rvi:" + text("digest").substring(0, 12), text("directory"));
    }

    List<String> names() {
      return Stream.concat(lastingNames().stream(), Stream.of(text("name"))).toList();
    }

    List<String> command(String form, String bundle) {
      return List.of(
          form.replace("BUNDLE", bundle)
              .replace("NAME", text("name"))
              .replace("FIGURE", figures.get(0))
              .replace("EXPERIMENT", experiment(figures.get(0)))
              .replace("OUTPUT", Replay.OUTPUT)
              .split(" ", -1));
    }
  }

  private final List<Published> bundles = new ArrayList<>();
  private final Published smallest;

  BundleCommands() throws IOException {
    for (JsonNode listed : Json.parse(Replay.output(List.of("show", "--json")))) {
      String path = listed.required("directory").asString();
      bundles.add(new Published(listed, figures(path), bytes(Path.of(path))));
    }
    smallest =
        Collections.min(
            bundles.stream().filter(Published::isCurrent).toList(),
            Comparator.comparingLong(Published::bytes));
  }

  private static List<String> figures(String path) throws IOException {
    return Json.parse(Replay.output(List.of("show", path, "--json")))
        .required("figures")
        .valueStream()
        .filter(figure -> figure.path("value").isNumber())
        .map(figure -> figure.required("id").asString())
        .toList();
  }

  private static long bytes(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  private static String experiment(String figure) {
    return figure.substring(0, figure.indexOf('/'));
  }

  /** The path of a bundle that is quick to read. */
  String example() {
    return smallest.text("directory");
  }

  List<List<String>> all() {
    List<List<String>> commands = new ArrayList<>();
    for (String name : smallest.names()) {
      Stream.of(FOR_EVERY_BUNDLE, FOR_CURRENT_BUNDLES, FOR_THE_SMALLEST)
          .flatMap(List::stream)
          .forEach(form -> commands.add(smallest.command(form, name)));
    }
    for (int i = 0; i < bundles.size(); i++) {
      Published bundle = bundles.get(i);
      addInTurn(bundle, FOR_EVERY_BUNDLE, bundle.lastingNames(), i, commands);
      if (bundle.isCurrent()) {
        addInTurn(bundle, FOR_CURRENT_BUNDLES, bundle.names(), i, commands);
        bundle.figures().forEach(id -> commands.add(List.of("show", "raft", experiment(id))));
      }
    }
    return commands;
  }

  private static void addInTurn(
      Published bundle, List<String> forms, List<String> names, int first, List<List<String>> to) {
    for (int i = 0; i < forms.size(); i++) {
      to.add(bundle.command(forms.get(i), names.get((first + i) % names.size())));
    }
  }
}
