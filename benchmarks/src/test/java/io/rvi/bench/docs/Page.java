package io.rvi.bench.docs;

import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.jsoup.Jsoup;

/** A Markdown file of the repository. */
public record Page(Path file, String text) {
  public static final Path ROOT = Checkout.ROOT;

  private static final List<String> OTHER_PAGES =
      List.of(
          "CHANGELOG.md",
          "CONTRIBUTING.md",
          "results/README.md",
          "benchmarks/core/README.md",
          "benchmarks/experiments/README.md",
          "benchmarks/tools/README.md");
  private static final List<String> MODULES =
      List.of("common-api", "isr-impl", "raft-impl", "reference-impl", "benchmarks");

  /**
   * Returns the project's Markdown pages, without any reviews and notes that a user keeps in the
   * checkout.
   */
  public static List<Page> all() throws IOException {
    return ofCheckout(ROOT);
  }

  static List<Page> ofCheckout(Path root) throws IOException {
    List<Page> pages = manualOf(root);
    for (String name : OTHER_PAGES) {
      pages.add(read(root.resolve(name)));
    }
    for (String module : MODULES) {
      pages.add(read(root.resolve(module).resolve("README.md")));
    }
    return pages;
  }

  /** Returns the README and the pages under {@code docs} of a checkout. */
  public static List<Page> manualOf(Path root) throws IOException {
    List<Page> pages = below(root.resolve("docs"), ".md");
    pages.add(read(root.resolve("README.md")));
    return pages;
  }

  /** The Java sources of all modules. */
  static List<Page> sources() throws IOException {
    List<Page> sources = new ArrayList<>();
    for (String module : MODULES) {
      sources.addAll(below(ROOT.resolve(module), ".java"));
    }
    return sources;
  }

  private static List<Page> below(Path start, String suffix) throws IOException {
    List<Page> pages = new ArrayList<>();
    Files.walkFileTree(
        start,
        new SimpleFileVisitor<Path>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes unused) {
            return directory.endsWith("target")
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path path, BasicFileAttributes unused)
              throws IOException {
            if (path.toString().endsWith(suffix)) {
              pages.add(read(path));
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return pages;
  }

  /** Reads a page. */
  public static Page read(Path file) throws IOException {
    return new Page(file, Files.readString(file));
  }

  /** Returns the text without the changelog's hidden names of what a release broke. */
  public String withoutBreaks() {
    return text.replaceAll("<!-- breaks: .+? -->", "");
  }

  List<String> links() {
    return Stream.of(
            nodes(Link.class).map(Link::getDestination),
            nodes(Image.class).map(Image::getDestination),
            nodes(HtmlBlock.class)
                .flatMap(html -> Jsoup.parse(html.getLiteral()).select("img, source").stream())
                .map(image -> image.attr(image.hasAttr("src") ? "src" : "srcset")))
        .flatMap(links -> links)
        .toList();
  }

  /** The anchors that GitHub gives the headings. */
  Set<String> anchors() {
    Set<String> anchors = new HashSet<>();
    for (Heading heading : nodes(Heading.class).toList()) {
      String slug =
          String.join("", descendants(heading).map(Page::literal).toList())
              .toLowerCase(Locale.ROOT)
              .replaceAll("[^\\p{L}\\p{N}_ -]", "")
              .replace(' ', '-');
      String anchor = slug;
      for (int repeat = 1; !anchors.add(anchor); repeat++) {
        anchor = slug + "-" + repeat;
      }
    }
    return anchors;
  }

  /**
   * Returns the page's code spans and the lines of its code blocks. Shell continuation lines are
   * joined.
   */
  Stream<String> code() {
    return Stream.concat(
        nodes(Code.class).map(Code::getLiteral),
        nodes(FencedCodeBlock.class)
            .flatMap(block -> block.getLiteral().replace("\\\n", " ").lines()));
  }

  /** Returns the code blocks in a language, such as {@code java}. */
  public List<String> blocks(String language) {
    return nodes(FencedCodeBlock.class)
        .filter(block -> language.equals(block.getInfo()))
        .map(FencedCodeBlock::getLiteral)
        .toList();
  }

  private <T extends Node> Stream<T> nodes(Class<T> type) {
    return descendants(Parser.builder().build().parse(text))
        .filter(type::isInstance)
        .map(type::cast);
  }

  private static Stream<Node> descendants(Node node) {
    return Stream.iterate(node.getFirstChild(), Objects::nonNull, Node::getNext)
        .flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
  }

  private static String literal(Node node) {
    if (node instanceof Code code) {
      return code.getLiteral();
    }
    return node instanceof Text words ? words.getLiteral() : "";
  }

  @Override
  public String toString() {
    return ROOT.relativize(file).toString();
  }
}
