package io.rvi.bench.config.internal;

import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.lab.internal.secret.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Makes the copy of a user's configuration file that is stored in a result bundle. */
public final class SharedFile {
  private static final String HEADER =
      "# The original may hold secrets, so this copy hides them and has no comments.\n";

  private SharedFile() {}

  /**
   * Returns the bytes of a valid file unchanged. If the file may hold a secret, it instead returns
   * a listing of the file's keys and values in which the secrets are hidden.
   */
  public static byte[] of(ConfigFile file) {
    List<Input> inputs = Input.of(file);
    String text = withoutHarmlessNames(YamlReader.decode(file.bytes()), inputs);
    // Searching the source text also finds a secret that was commented out.
    boolean hasSecret = !Secrets.inSource(text).equals(text);
    StringBuilder copy = new StringBuilder(HEADER);
    for (Input input : inputs) {
      boolean isSecret = Secrets.isKey(input.key());
      hasSecret |= isSecret;
      YamlNode value = isSecret ? new YamlNode.Scalar(Secrets.HIDDEN) : input.value();
      copy.append(new YamlNode.Scalar(input.key()).toJson()).append(": ");
      copy.append(value.toJson()).append('\n');
    }
    return hasSecret ? copy.toString().getBytes(StandardCharsets.UTF_8) : file.bytes();
  }

  /**
   * Masks key names that look secret but are not, so that the search for secrets ignores them. In a
   * nested block, a name such as {@code token} may be the last part of a key that holds no secret.
   */
  private static String withoutHarmlessNames(String original, List<Input> inputs) {
    List<String> lines = new ArrayList<>(original.lines().toList());
    for (Input input : inputs) {
      String name = input.key().substring(input.key().lastIndexOf('.') + 1);
      int index = input.origin().line() - 1;
      if (Secrets.isKey(name) && !Secrets.isKey(input.key()) && index < lines.size()) {
        lines.set(index, lines.get(index).replaceFirst(Pattern.quote(name), "name"));
      }
    }
    return String.join("\n", lines);
  }
}
