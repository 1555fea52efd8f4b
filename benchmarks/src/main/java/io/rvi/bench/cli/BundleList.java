package io.rvi.bench.cli;

import static io.rvi.bench.report.TextTable.Align.LEFT;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Catalog;
import io.rvi.bench.bundle.Integrity;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.report.TextTable;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The list that {@code show} prints without an argument. */
final class BundleList {
  /** The sections of the list, in display order. */
  private enum Group {
    OWN("Your bundles:"),
    PUBLISHED("Published:"),
    OTHER("Superseded, INVALID or incomplete:");

    private final String heading;

    Group(String heading) {
      this.heading = heading;
    }

    static Group of(Catalog.Entry entry) {
      return !entry.isCurrent() ? OTHER : entry.isPublished() ? PUBLISHED : OWN;
    }
  }

  private record Row(Catalog.Entry entry, String standing) {
    /**
     * Returns the row's table cells. The experiments are left out for a superseded, INVALID or
     * incomplete bundle, whose longer status text leaves no room for them.
     */
    List<String> cells() {
      Bundle bundle = entry.bundle();
      String experiments = entry.isCurrent() ? entry.experiments() : "";
      return List.of(
          entry.name(),
          BundleText.key(bundle),
          bundle.id(),
          standing + (experiments.isEmpty() ? "" : "  " + experiments));
    }
  }

  private final ArrayNode nodes = Json.object().putArray("bundles");
  private final Map<Group, List<Row>> groups = new EnumMap<>(Group.class);
  private final List<String> unreadable = new ArrayList<>();
  private int exitCode = ExitCode.FINE;

  BundleList(Catalog catalog, List<Path> directories) {
    for (Path directory : directories) {
      ObjectNode node = nodes.addObject().put("directory", directory.toString());
      try {
        Catalog.Entry entry = catalog.describe(directory);
        Integrity.checkSummary(entry.bundle());
        Row row = new Row(entry, BundleText.standing(entry.bundle()));
        BundleText.describe(entry.bundle(), node);
        node.put("name", entry.name()).put("published", entry.isPublished());
        groups.computeIfAbsent(Group.of(entry), absent -> new ArrayList<>()).add(row);
      } catch (BundleException e) {
        String state = e.isDamaged() ? "damaged" : "unreadable";
        unreadable.add(directory.getFileName() + "  " + state + ": " + e.getMessage());
        node.put("damage", e.getMessage());
        // The exit code for a damaged bundle takes precedence over the code for an unreadable one.
        if (exitCode != ExitCode.VERIFICATION) {
          exitCode = e.isDamaged() ? ExitCode.VERIFICATION : ExitCode.MACHINE;
        }
      }
    }
  }

  int exitCode() {
    return exitCode;
  }

  /** Returns the list as JSON, with the bundles in the order of their directories. */
  String json() {
    return Json.text(nodes);
  }

  /**
   * Prints each group, sorted by bundle name. If several bundles share a name, the bundle that the
   * name resolves to is listed first.
   */
  void print(Terminal terminal) {
    groups.forEach(
        (group, rows) -> {
          TextTable table = new TextTable(Collections.nCopies(4, LEFT));
          rows.stream()
              .sorted(
                  Comparator.comparing((Row row) -> row.entry().name())
                      .thenComparing(Row::entry, Catalog.PREFERRED_FIRST))
              .forEach(row -> table.add(row.cells()));
          if (groups.size() > 1) {
            terminal.print(group.heading);
          }
          table.lines().forEach(line -> terminal.print(groups.size() > 1 ? "  " + line : line));
        });
    unreadable.forEach(terminal::print);
    terminal.say(
        nodes.isEmpty()
            ? "No bundles yet; \"rvi run\" creates one."
            : "\"rvi show NAME\" prints a bundle, and \"rvi show WORD...\" searches the figures.");
  }
}
