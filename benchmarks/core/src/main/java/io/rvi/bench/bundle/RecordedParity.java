package io.rvi.bench.bundle;

import io.rvi.spi.ParityItem;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The parity sheet that a run stored. It has each backend's own statement of the settings that must
 * be equal for a fair comparison, so it gives what was in effect and not what was configured.
 *
 * @param sheet the content of {@link #PATH}
 */
public record RecordedParity(JsonNode sheet) {
  public static final String PATH = "config/parity.json";

  public Optional<String> stated(ParityItem item, String backend) {
    return stated(item.key(), backend);
  }

  /** What a backend stated for a key, in words; empty if the sheet lacks either. */
  public Optional<String> stated(String key, String backend) {
    return Optional.ofNullable(sheet.path(key).get(backend)).map(value -> value.asString(""));
  }
}
