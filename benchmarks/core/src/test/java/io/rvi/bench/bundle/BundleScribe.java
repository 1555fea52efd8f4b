package io.rvi.bench.bundle;

import io.rvi.bench.figure.Validity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** A process that writes one bundle after another until it is killed. */
public final class BundleScribe {
  private BundleScribe() {}

  /** An empty plan that satisfies its schema. */
  public static byte[] plan(long seed) {
    return ("{\"name\":\"test\",\"seed\":"
            + seed
            + ",\"repetitions\":1,\"shape\":{\"ratePerSecond\":1.0},"
            + "\"cells\":[],\"steps\":[],\"predictions\":[]}\n")
        .getBytes(StandardCharsets.UTF_8);
  }

  /** Writes bundles into the given directory until it is killed. */
  public static void main(String[] arguments) throws IOException {
    for (int number = 0; ; number++) {
      BundleWriter writer =
          BundleWriter.create(
              Path.of(arguments[0]), Instant.EPOCH.plusSeconds(number), plan(number));
      System.out.println("begun");
      for (int file = 0; file < 5; file++) {
        writer.add(BundleDirectory.CONFIG, "c" + file + ".json", "{}\n");
        Files.writeString(writer.raw("cell/f00/r" + file + ".hlog"), "x".repeat(10_000));
      }
      writer.seal();
      writer.add(BundleDirectory.REPORT, "report.md", "report\n");
      writer.close(Validity.VALID, List.of());
    }
  }
}
