package io.rvi.bench.config.internal;

import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.lab.internal.secret.Secrets;
import java.nio.charset.StandardCharsets;

/** The copy of a user's configuration file that a bundle holds. */
public final class SharedFile {
  private static final String HEADER =
      "# The original may hold secrets, so this copy hides them and has no comments.\n";

  private SharedFile() {}

  /** A valid file's own bytes or, if it may hold a secret, its keys with the secrets hidden. */
  public static byte[] of(ConfigFile file) {
    String original = YamlReader.decode(file.bytes());
    // This also finds a secret that was commented out.
    boolean hasSecret = !Secrets.inSource(original).equals(original);
    StringBuilder copy = new StringBuilder(HEADER);
    for (Input input : Input.of(file)) {
      boolean isSecret = Secrets.isKey(input.key());
      hasSecret |= isSecret;
      YamlNode value = isSecret ? new YamlNode.Scalar(Secrets.HIDDEN) : input.value();
      copy.append(new YamlNode.Scalar(input.key()).toJson()).append(": ");
      copy.append(value.toJson()).append('\n');
    }
    return hasSecret ? copy.toString().getBytes(StandardCharsets.UTF_8) : file.bytes();
  }
}
