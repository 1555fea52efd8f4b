package io.rvi.bench.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.figure.Validity;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BundleIndexTest {
  @TempDir Path results;

  @Test
  void shouldListEveryCompleteBundleAndKeepTheTextAroundItsTable() throws IOException {
    String first = write(1, Validity.VALID, List.of());
    Files.writeString(results.resolve("README.md"), "# Ours\n\nWords.\n");
    new BundleIndex(results).update();
    String second = write(2, Validity.DEGRADED, List.of("preview"));
    BundleWriter.create(results, Instant.EPOCH.plusSeconds(3), BundleScribe.plan(3));
    new BundleIndex(results).update();

    String readme = Files.readString(results.resolve("README.md"));
    assertThat(readme).startsWith("# Ours\n\nWords.\n").contains(first, second, "DEGRADED");
    assertThat(readme.split("INDEX: begin", -1)).hasSize(2);
    assertThat(Json.parse(Files.readString(results.resolve("index.json"))).path("bundles").size())
        .isEqualTo(2);
    assertThat(new BundleIndex(results).verify()).isEmpty();
  }

  @Test
  void shouldNoticeABundleThatIsNotListedAndAnyChangedByte() throws IOException {
    write(1, Validity.VALID, List.of());
    new BundleIndex(results).update();
    write(2, Validity.VALID, List.of());

    assertThat(new BundleIndex(results).verify())
        .hasSize(2)
        .anySatisfy(finding -> assertThat(finding).startsWith("index.json"))
        .anySatisfy(finding -> assertThat(finding).startsWith("README.md"));

    new BundleIndex(results).update();
    Path index = results.resolve("index.json");
    Files.writeString(index, Files.readString(index).replace("VALID", "VALId"));
    assertThat(new BundleIndex(results).verify()).hasSize(1);
  }

  @Test
  void shouldSayThatItLinksSealedReportsAndAcceptTheReleasedHeading() throws IOException {
    write(1, Validity.VALID, List.of());
    new BundleIndex(results).update();
    Path readme = results.resolve("README.md");
    assertThat(readme).content().contains("| bundle (sealed report) |");

    Files.writeString(readme, Files.readString(readme).replace(" (sealed report)", ""));

    assertThat(new BundleIndex(results).verify()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void shouldKeepTheMarkersOfAnIndexThatWindowsSaved(String charset) throws IOException {
    Path index = indexWithMarker();
    String original = Files.readString(index);
    Files.writeString(index, "\uFEFF" + original.replace("\n", "\r\n"), Charset.forName(charset));

    new BundleIndex(results).update();

    assertThat(index).hasContent(original).content().contains(IndexEntry.SUCCESSOR);
  }

  @Test
  void shouldRefuseAnIndexWithMarkersAndLatin1() throws IOException {
    Path index = indexWithMarker();
    Files.writeString(
        index, Files.readString(index).replace("preview", "prévu"), StandardCharsets.ISO_8859_1);

    assertThatThrownBy(() -> new BundleIndex(results).update())
        .hasMessageContainingAll(index.toString(), "Invalid UTF-8", "repair it");
  }

  private Path indexWithMarker() throws IOException {
    String first = write(1, Validity.DEGRADED, List.of("preview"));
    String second = write(2, Validity.VALID, List.of());
    new BundleIndex(results)
        .supersede(
            List.of(Bundle.open(results.resolve(first))), Bundle.open(results.resolve(second)));
    return results.resolve("index.json");
  }

  private String write(int second, Validity validity, List<String> reasons) throws IOException {
    BundleWriter writer =
        BundleWriter.create(results, Instant.EPOCH.plusSeconds(second), BundleScribe.plan(second));
    writer.close(validity, reasons);
    return writer.id();
  }
}
