package io.rvi.bench.bundle;

import io.rvi.bench.figure.Validity;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What an index says about one bundle.
 *
 * @param history set only for a superseded bundle, whose entry then outlives its directory
 */
record IndexEntry(
    String id,
    String key,
    String digest,
    String started,
    Validity validity,
    List<String> reasons,
    String seal,
    boolean isCold,
    @Nullable String successor,
    @Nullable History history) {
  static final String SUCCESSOR = "supersededBy";

  /**
   * Where git has a bundle.
   *
   * @param path the bundle's directory, from the root of the repository
   * @param name the name by which users know the run
   */
  record History(String commit, String path, String name) {
    String restoreCommand() {
      return "git restore --source=" + commit + " " + path;
    }
  }

  /** The entry of a bundle without any marker. */
  static IndexEntry of(Manifest manifest, boolean isCold) {
    return new IndexEntry(
        manifest.id(),
        manifest.key(),
        manifest.digest(),
        manifest.started(),
        manifest.validity(),
        manifest.reasons(),
        manifest.seal(),
        isCold,
        null,
        null);
  }

  /** Reads an entry that matches the index's schema. */
  static IndexEntry of(JsonNode node) {
    JsonNode history = node.path("history");
    return new IndexEntry(
        node.path("id").asString(),
        node.path("key").asString(),
        node.path("digest").asString(),
        node.path("started").asString(),
        Validity.valueOf(node.path("validity").asString()),
        node.path("reasons").valueStream().map(JsonNode::asString).toList(),
        node.path("seal").asString(),
        node.has("coldJvms"),
        node.has(SUCCESSOR) ? node.path(SUCCESSOR).asString() : null,
        history.isMissingNode()
            ? null
            : new History(
                history.path("commit").asString(),
                history.path("path").asString(),
                history.path("name").asString()));
  }

  IndexEntry marked(@Nullable String successor, @Nullable History history) {
    return new IndexEntry(
        id, key, digest, started, validity, reasons, seal, isCold, successor, history);
  }

  /** The entry as release 0.1.0 wrote it. */
  IndexEntry withoutNotes() {
    return new IndexEntry(id, key, digest, started, validity, reasons, seal, false, null, null);
  }

  ObjectNode json() {
    ObjectNode node = Json.object();
    node.put("id", id).put("key", key).put("digest", digest).put("started", started);
    ArrayNode list = node.put("validity", validity.name()).putArray("reasons");
    reasons.forEach(list::add);
    node.put("seal", seal);
    if (isCold) {
      node.put("coldJvms", true);
    }
    if (successor != null) {
      node.put(SUCCESSOR, successor);
    }
    if (history != null) {
      node.putObject("history")
          .put("commit", history.commit())
          .put("path", history.path())
          .put("name", history.name());
    }
    return node;
  }

  /** The validity and the notes, for a table. */
  String standing() {
    int count = reasons.size();
    return validity
        + (count == 0
            ? ""
            : " (" + count + (count == 1 ? " reason" : " reasons") + " in its report)")
        + (successor == null ? "" : "; superseded by `" + successor + "`")
        + (isCold ? "; latencies from cold JVMs" : "");
  }
}
