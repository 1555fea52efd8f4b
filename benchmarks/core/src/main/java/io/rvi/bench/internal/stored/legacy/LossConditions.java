package io.rvi.bench.internal.stored.legacy;

import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.experiment.DurabilityPlan.WriteBack;
import io.rvi.bench.internal.stored.meaning.Basis;
import io.rvi.bench.internal.stored.plan.Scenarios;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Infers the conditions of a power loss, which {@code basis.json} does not store. */
public final class LossConditions {
  private final @Nullable WriteBack writeBack;

  /** Reads the conditions from a plan of any version. */
  public LossConditions(JsonNode plan) {
    JsonNode stored = plan.at("/durability/writeBack");
    writeBack =
        stored.isObject()
            ? new WriteBack(
                Duration.parse(stored.path("period").asString()),
                stored.path("simulated").asBoolean(false))
            : null;
  }

  /** Returns the phrases for a figure of a power loss, or an empty list for any other figure. */
  public List<String> of(Basis basis) {
    if (event(basis).filter(DurabilityEvent::takesPower).isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            Stream.of("the power loss was simulated"),
            Stream.ofNullable(writeBack).map(Scenarios::describe))
        .toList();
  }

  /** Returns the metric that counts the trials of a figure after which the log served again. */
  public static Optional<String> served(Basis basis) {
    return event(basis).map(event -> event.label() + ".served");
  }

  private static Optional<DurabilityEvent> event(Basis basis) {
    return Stream.of(DurabilityEvent.values())
        .filter(event -> event.label().equals(basis.subject().part()))
        .filter(event -> basis.subject().experiment().equals("durability"))
        .findFirst();
  }
}
