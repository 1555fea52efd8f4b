package io.rvi.bench.report;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.ResultId;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Formats citations of a figure or a whole bundle. Each includes the id, the date, and the
 * limitations of what it cites.
 *
 * @param bundle a complete bundle
 */
public record Citation(Bundle bundle) {
  /**
   * The title and author in a citation. A measurement of existing clusters is credited to the user
   * and not to the project.
   */
  private record Credit(String title, String author) {
    static Credit of(boolean isAttached) {
      return isAttached
          ? new Credit("Existing clusters, measured with rvi", "own measurement")
          : new Credit("Raft versus ISR: measured result bundle", "rvi project");
    }
  }

  /** The exclusive limit on the length of a text citation, including its line feed. */
  private static final int LENGTH_LIMIT = 640;

  /** The citation formats. */
  public enum Style {
    /** A sentence. */
    TEXT,
    /** A BibTeX entry. */
    BIBTEX,
    /** A Citation File Format document. */
    CFF,
    /** An item of CSL-JSON, which reference managers import. */
    CSL
  }

  /**
   * Cites the bundle.
   *
   * @throws BundleException if the bundle is incomplete
   */
  public String of(Style style) throws BundleException {
    String form = credit().title() + " [%s]" + source(key());
    return of(style, key(), form, CitationText.of(bundle, LENGTH_LIMIT - form.length()));
  }

  /**
   * Cites one figure of the bundle.
   *
   * @throws BundleException if the bundle is incomplete
   */
  public String of(Style style, CitedFigure figure) throws BundleException {
    return of(style, figure, new FigureBasis(bundle));
  }

  /**
   * Cites one figure of a bundle that does not store what its figures mean.
   *
   * @param meaning one sentence that says what the figure is; if empty, its metric is named
   * @throws BundleException when the bundle is incomplete
   */
  public String of(Style style, CitedFigure figure, String meaning) throws BundleException {
    return of(style, figure, new FigureBasis(bundle), meaning);
  }

  String of(Style style, CitedFigure figure, FigureBasis basis) throws BundleException {
    return of(style, figure, basis, basis.meaning(figure));
  }

  private String of(Style style, CitedFigure figure, FigureBasis basis, String meaning)
      throws BundleException {
    String id = key() + "#" + figure.id();
    String form = "%s" + source(id);
    return of(
        style, id, form, CitationText.of(basis, figure, meaning, LENGTH_LIMIT - form.length()));
  }

  private String of(Style style, String id, String textForm, String finding) {
    return switch (style) {
      case TEXT -> textForm.replace("%s", finding);
      case BIBTEX -> bibtex(id, finding);
      case CFF -> cff(date(), id, finding, bundle.has(RunFiles.ATTACH));
      case CSL -> csl(id, finding);
    };
  }

  private Credit credit() {
    return Credit.of(bundle.has(RunFiles.ATTACH));
  }

  private String source(String id) {
    return " (" + credit().author() + ", " + date() + ", " + id + ").\n";
  }

  private String bibtex(String id, String finding) {
    // BibTeX keys cannot contain # or =. The characters that replace them never occur in a figure
    // id, so the keys stay unique.
    String key = id.replace(':', '-').replace('#', ':').replace('=', '+');
    return String.join(
        "\n",
        "@misc{" + key + ",",
        "  author = {{" + credit().author() + "}},",
        "  title = {{" + credit().title() + "}},",
        "  year = {" + date().substring(0, 4) + "},",
        "  howpublished = {" + tex(id) + "},",
        "  note = {" + tex(finding) + "}",
        "}",
        "");
  }

  private String csl(String id, String finding) {
    ArrayNode items = Json.object().putArray("items");
    ObjectNode item = items.addObject();
    item.put("id", id);
    item.put("type", "dataset");
    item.put("title", credit().title());
    item.putArray("author").addObject().put("literal", credit().author());
    ArrayNode parts = item.putObject("issued").putArray("date-parts").addArray();
    for (String part : date().split("-", -1)) {
      parts.add(Integer.parseInt(part));
    }
    item.put("number", id);
    item.put("version", bundle.id());
    item.put("note", finding);
    return Json.text(items);
  }

  /**
   * Builds a Citation File Format document. If {@code isAttached} is true, the run measured
   * existing clusters, and the citation credits the user instead of the project.
   */
  public static String cff(String started, String id, String standing, boolean isAttached) {
    return String.join(
        "\n",
        "cff-version: 1.2.0",
        "message: " + yaml("Cite a figure with its id; its validity is part of it."),
        "type: dataset",
        "title: " + yaml(Credit.of(isAttached).title()),
        "authors:",
        "  - name: " + yaml(Credit.of(isAttached).author()),
        "date-released: " + started.replaceAll("T.*", ""),
        "identifiers:",
        "  - type: other",
        "    value: " + yaml(id),
        "abstract: " + yaml(standing),
        "");
  }

  private String key() throws BundleException {
    return "rvi:" + digest().substring(0, ResultId.HEX_DIGITS);
  }

  private String digest() throws BundleException {
    if (bundle.digest().isEmpty()) {
      throw new BundleException(
          ("bundle " + bundle.id() + " cannot be cited: " + bundle.incompleteness())
              + " Run it again, or name a complete bundle.",
          null);
    }
    return bundle.digest().get();
  }

  private String date() {
    return bundle.started().orElse("").replaceAll("T.*", "");
  }

  private static String tex(String text) {
    return text.replaceAll("[{}\\\\]", "")
        .replaceAll("([#$%&_])", "\\\\$1")
        .replaceAll("[~^]", "\\\\$0{}")
        .replaceAll("[<>]=?", "\\$$0\\$");
  }

  private static String yaml(String text) {
    return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", " ") + "\"";
  }
}
