package io.rvi.bench.bundle;

import io.rvi.bench.figure.ResultId;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.os.Digests;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The manifest of a bundle. Changes to the manifest itself are detected in two ways. It contains a
 * seal, which is the digest of its JSON without the seal field. In addition, only its canonical
 * serialisation is valid.
 *
 * @param version the format it was written in, which the seal covers
 * @param id the bundle's id
 * @param started the run's start, ISO 8601, UTC
 * @param reasons why the bundle is not VALID; empty if it is
 * @param conditions the conditions that apply to all figures; empty in older bundles
 * @param digest the bundle digest
 * @param files every other file, sorted by path
 */
record Manifest(
    int version,
    String id,
    String started,
    Validity validity,
    List<String> reasons,
    List<String> conditions,
    String digest,
    List<BundleFile> files) {
  private static final String SEAL = "seal";

  Manifest {
    reasons = List.copyOf(reasons);
    conditions = List.copyOf(conditions);
    files = List.copyOf(files);
  }

  byte[] bytes() {
    ObjectNode unsealed = unsealed();
    unsealed.put(SEAL, seal());
    return Json.bytes(unsealed);
  }

  /** Computes the seal, which is the digest of the manifest without its seal field. */
  String seal() {
    return Digests.sha256(Json.bytes(unsealed()));
  }

  /** The prefix of the bundle's result ids: {@code rvi:} and the first digits of its digest. */
  String key() {
    return "rvi:" + digest.substring(0, ResultId.HEX_DIGITS);
  }

  private ObjectNode unsealed() {
    ObjectNode root = Json.object();
    root.put("schema", BundleLayout.SCHEMA_NAME);
    root.put("version", version);
    root.put("id", id);
    root.put("started", started);
    root.put("validity", validity.name());
    ArrayNode reasonNodes = root.putArray("reasons");
    reasons.forEach(reasonNodes::add);
    if (!conditions.isEmpty()) {
      ArrayNode conditionNodes = root.putArray("conditions");
      conditions.forEach(conditionNodes::add);
    }
    root.put("digest", digest);
    ArrayNode fileNodes = root.putArray("files");
    for (BundleFile file : files) {
      fileNodes
          .addObject()
          .put("path", file.path())
          .put("bytes", file.bytes())
          .put("sha256", file.sha256());
    }
    return root;
  }

  /**
   * Parses a manifest.
   *
   * @throws IllegalArgumentException if it has an unsupported schema or lacks a field
   */
  static Manifest parse(String text) {
    JsonNode root = Json.parse(text);
    checkSchema(root);
    BundleSchemas.check(BundleLayout.MANIFEST, root, BundleLayout.PREVIEW_MANIFEST_VERSION);
    List<String> reasons = new ArrayList<>();
    field(root, "reasons").forEach(reason -> reasons.add(reason.asString()));
    List<String> conditions = new ArrayList<>();
    if (root.has("conditions")) {
      field(root, "conditions").forEach(condition -> conditions.add(condition.asString()));
    }
    List<BundleFile> files = new ArrayList<>();
    for (JsonNode file : field(root, "files")) {
      files.add(
          new BundleFile(text(file, "path"), field(file, "bytes").asLong(), text(file, "sha256")));
    }
    return new Manifest(
        field(root, "version").asInt(),
        text(root, "id"),
        text(root, "started"),
        Validity.valueOf(text(root, "validity")),
        reasons,
        conditions,
        text(root, "digest"),
        files);
  }

  private static void checkSchema(JsonNode root) {
    if (!text(root, "schema").equals(BundleLayout.SCHEMA_NAME)) {
      throw new IllegalArgumentException(
          "schema " + text(root, "schema") + " is not " + BundleLayout.SCHEMA_NAME);
    }
    int version = field(root, "version").asInt();
    if (version < 1 || version > BundleLayout.PREVIEW_MANIFEST_VERSION) {
      throw new IllegalArgumentException(
          "schema version "
              + version
              + " is not between 1 and "
              + BundleLayout.PREVIEW_MANIFEST_VERSION
              + (version > BundleLayout.PREVIEW_MANIFEST_VERSION
                  ? "; a newer rvi wrote it: use that one"
                  : "; an older rvi wrote it: use that one"));
    }
  }

  private static String text(JsonNode node, String name) {
    return field(node, name).asString();
  }

  private static JsonNode field(JsonNode node, String name) {
    JsonNode value = node.get(name);
    if (value == null) {
      throw new IllegalArgumentException("field " + name + " is missing");
    }
    return value;
  }
}
