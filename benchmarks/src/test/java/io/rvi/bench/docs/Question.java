package io.rvi.bench.docs;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One line of the script that repeats the published results.
 *
 * @param options the arguments after {@code run} or {@code jmh}, with absolute paths
 */
public record Question(
    String name, int fastMinutes, int slowMinutes, boolean isJmh, List<String> options) {
  public static final Path SCRIPT = Checkout.RESULTS.resolve("reproduce");

  private static final Pattern LINE =
      Pattern.compile("(?m)^([a-z-]+) +(\\d+)-(\\d+) +(run|jmh) (.+)$");

  /** Matches a row of the manual's table of runs. */
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| \\[`(rvi:\\w+)`].* \\| `results/reproduce ([a-z-]+)` \\|");

  /** Returns the script's lines in order. */
  public static List<Question> all() throws IOException {
    return LINE.matcher(Files.readString(SCRIPT))
        .results()
        .map(
            line ->
                new Question(
                    line.group(1),
                    Integer.parseInt(line.group(2)),
                    Integer.parseInt(line.group(3)),
                    line.group(4).equals("jmh"),
                    Stream.of(line.group(5).split(" ", -1))
                        .map(word -> word.endsWith(".yaml") ? inCheckout(word) : word)
                        .toList()))
        .toList();
  }

  /** Returns the questions that have a current bundle, according to the manual. */
  public static List<Question> published() throws IOException {
    Map<String, String> bundles = bundles();
    return all().stream().filter(question -> bundles.containsKey(question.name)).toList();
  }

  /** Returns the questions that the script asks if it is given none. */
  public static List<Question> ofReadme() throws IOException {
    String names = Files.readString(SCRIPT).replaceFirst("(?s).*''\\) set -- (.*?) ;;.*", "$1");
    List<Question> asked = new ArrayList<>();
    for (String name : names.split(" ", -1)) {
      asked.add(named(name));
    }
    return asked;
  }

  public static Question named(String name) throws IOException {
    return all().stream().filter(one -> one.name.equals(name)).findFirst().orElseThrow();
  }

  /** Opens the bundle that the manual names for this question. */
  public Bundle bundle() throws IOException, NoSuchBundleException {
    return new BundleShelf(Checkout.RESULTS)
        .find(Objects.requireNonNull(bundles().get(name), name));
  }

  /** Parses a plan, and drops the trait that bundles before rules 20 do not record. */
  public static ObjectNode parsePlan(String json) {
    ObjectNode plan = (ObjectNode) Json.parse(json);
    String trait = Cell.Trait.NO_GROUP_COMMIT.name();
    plan.findValues("traits")
        .forEach(all -> ((ArrayNode) all).removeIf(one -> one.asString().equals(trait)));
    return plan;
  }

  private static Map<String, String> bundles() throws IOException {
    return ROW.matcher(Files.readString(Checkout.ROOT.resolve("docs/results.md")))
        .results()
        .collect(Collectors.toMap(row -> row.group(2), row -> row.group(1)));
  }

  private static String inCheckout(String file) {
    return Checkout.ROOT.resolve(file).toString();
  }

  @Override
  public String toString() {
    return name;
  }
}
