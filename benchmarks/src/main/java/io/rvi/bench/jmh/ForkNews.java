package io.rvi.bench.jmh;

import io.rvi.bench.bundle.Json;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/** What a fork {@linkplain ForkFiles#tell tells} its command while it is still running. */
public sealed interface ForkNews {
  /** A sentence that the user must see now, even if JMH's log is hidden. */
  record Announcement(String text) implements ForkNews {
    @Override
    public String line() {
      return Json.object().put("text", text).toString();
    }
  }

  /** How much longer the fork expects to run. It knows that once its warm-up has ended. */
  record TimeLeft(Duration time) implements ForkNews {
    @Override
    public String line() {
      return Json.object().put("leftMs", time.toMillis()).toString();
    }
  }

  /** Encodes the news without a line break. */
  String line();

  /** Decodes a {@link #line}. */
  static ForkNews parse(String line) {
    JsonNode json = Json.parse(line);
    return json.has("text")
        ? new Announcement(json.path("text").asString())
        : new TimeLeft(Duration.ofMillis(json.path("leftMs").asLong()));
  }
}
