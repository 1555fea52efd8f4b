package io.rvi.bench.config;

import io.rvi.bench.os.Secrets;
import java.nio.charset.StandardCharsets;

/** Makes the copy of a user's configuration file from which an interrupted run resumes. */
public final class ResumeFile {
  private ResumeFile() {}

  /** Lists a valid file's keys and values. The user has to give each secret again. */
  public static byte[] of(ConfigFile file) {
    StringBuilder copy = new StringBuilder();
    for (Input input : Input.of(file)) {
      YamlNode value =
          Secrets.isKey(input.key()) ? new YamlNode.Scalar(Secrets.HIDDEN) : input.value();
      copy.append(new YamlNode.Scalar(input.key()).toJson()).append(": ");
      copy.append(value.toJson()).append('\n');
    }
    return copy.toString().getBytes(StandardCharsets.UTF_8);
  }
}
