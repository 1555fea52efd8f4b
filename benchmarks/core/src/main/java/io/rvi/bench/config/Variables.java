package io.rvi.bench.config;

import io.rvi.bench.bundle.Deviations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Distinguishes rvi's keys from other environment variables that happen to start with {@code RVI_}.
 */
final class Variables {
  /** Matches the variables that Kubernetes sets for a service whose name is or starts with rvi. */
  private static final Pattern OF_SERVICE =
      Pattern.compile("RVI_(.*_)?(SERVICE_(HOST|PORT.*)|PORT(_\\d+_(TCP|UDP|SCTP).*)?)");

  private Variables() {}

  /**
   * Returns the variables that start with {@code RVI_}. A blank variable counts as unset, because
   * CI systems pass omitted inputs as blank.
   */
  public static List<Input> of(Map<String, String> environment) {
    return new TreeMap<>(environment)
        .entrySet().stream()
            .filter(one -> one.getKey().startsWith(KeyNames.VARIABLE_PREFIX))
            .filter(one -> !one.getValue().isBlank())
            .map(
                one ->
                    new Input(
                        one.getKey(),
                        one.getValue(),
                        new Origin(Origin.Kind.ENVIRONMENT, one.getKey())))
            .toList();
  }

  /**
   * Removes from {@code inputs} the environment variables that match no key, and returns them. A
   * variable that matches several keys, or a removed one, is kept, because it was certainly meant
   * for rvi.
   */
  public static List<Deviation> removeUnknown(List<Input> inputs, KeyNames names) {
    List<Deviation> unknown = new ArrayList<>();
    for (Input input : List.copyOf(inputs)) {
      String name = input.key();
      if (input.origin().kind() != Origin.Kind.ENVIRONMENT
          || !names.candidates(name).isEmpty()
          || KeyHints.removal(name).isPresent()) {
        continue;
      }
      boolean isOfService = OF_SERVICE.matcher(name).matches();
      if (isOfService || names.find(name).isEmpty()) {
        Optional<String> hint = isOfService ? Optional.empty() : KeyHints.hint(name, names);
        inputs.remove(input);
        unknown.add(
            hint.map(
                    text ->
                        new Deviation(
                            name,
                            input.origin(),
                            Deviations.Kind.UNKNOWN,
                            "ignored: no such key" + text))
                .orElse(Deviation.unused(name, input.origin(), "rvi has no such key")));
      }
    }
    return unknown;
  }
}
