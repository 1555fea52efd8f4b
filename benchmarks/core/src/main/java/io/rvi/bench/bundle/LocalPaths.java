package io.rvi.bench.bundle;

import io.rvi.bench.os.Digests;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes absolute paths from text that is shared, because they name users and their directories. A
 * path becomes {@code $LOCAL-1a2b3c/name}. The digits keep different paths apart, such as two disks
 * that a run compares.
 */
public final class LocalPaths {
  /** The usual top-level directories. A remote host may have one that this machine lacks. */
  private static final List<String> USUAL_TOPS =
      List.of(
          "home",
          "Users",
          "root",
          "tmp",
          "var",
          "usr",
          "opt",
          "mnt",
          "srv",
          "data",
          "media",
          "scratch",
          "export",
          "nfs",
          "net",
          "work",
          "workspace",
          "private",
          "Volumes",
          "run",
          "dev/shm");

  /** The kernel's interfaces have the same paths everywhere. */
  private static final Set<String> KERNEL_TOPS = Set.of("proc", "sys", "dev");

  /** Matches the paths whose last name may be a user's. */
  private static final Pattern HOME = Pattern.compile(".*/(home|Users)/[^/]+|/[^/]+");

  /** Matches the rest of a path, without a full stop that ends the sentence. */
  private static final Pattern REST = Pattern.compile("[^\\s\"'`\\\\<>&|,;:()\\[\\]{}]*(?<!\\.)");

  private static final Pattern TEXT_FILE =
      Pattern.compile(".*\\.(json|yaml|txt|log|csv|md|html|svg|cff)|INCOMPLETE");

  private static final int DIGITS = 6;

  /** Requiring a known beginning spares ZooKeeper's paths, addresses and the scripts of reports. */
  private static final Pattern BEGINNING =
      Pattern.compile(
          Stream.concat(USUAL_TOPS.stream(), names("/"))
              .filter(top -> !KERNEL_TOPS.contains(top))
              .map(Pattern::quote)
              .collect(
                  Collectors.joining(
                      "|", "/(?:(?<![\\w.~/<}-]/)|(?<=\\\\[nt]/)|(?<=file:///))(?:", ")/")));

  private LocalPaths() {}

  /** Returns the text without paths. Applying this again changes nothing. */
  public static String redact(String text) {
    StringBuilder shared = new StringBuilder();
    Matcher beginning = BEGINNING.matcher(text);
    int done = 0;
    while (beginning.find(done)) {
      int end = end(text, beginning.start(), beginning.end());
      shared.append(text, done, beginning.start());
      shared.append(standIn(text.substring(beginning.start(), end)));
      done = end;
    }
    return shared.append(text, done, text.length()).toString();
  }

  /** A path continues past a space or a bracket only if this machine has a file of that name. */
  private static int end(String text, int start, int known) {
    Matcher rest = REST.matcher(text).region(known, text.length());
    int end = rest.lookingAt() ? rest.end() : known;
    int name = text.lastIndexOf('/', end - 1) + 1;
    int longest =
        names(text.substring(start, name))
            .filter(one -> text.startsWith(one, name))
            .mapToInt(one -> name + one.length())
            .max()
            .orElse(end);
    return longest > end ? end(text, start, longest) : end;
  }

  private static Stream<String> names(String directory) {
    return Stream.ofNullable(new File(directory).list()).flatMap(Stream::of);
  }

  /** Redacts a file's content. Only text files are changed. */
  public static byte[] redact(Path file, byte[] content) {
    if (!isText(file)) {
      return content;
    }
    String text = new String(content, StandardCharsets.UTF_8);
    String redacted = redact(text);
    // A file that is not UTF-8 could not be written back whole.
    return redacted.equals(text) || !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), content)
        ? content
        : redacted.getBytes(StandardCharsets.UTF_8);
  }

  /** Redacts a text file that another part of rvi, or a server, has written. */
  public static void redactFile(Path file) throws IOException {
    if (isText(file)) {
      byte[] content = Files.readAllBytes(file);
      byte[] redacted = redact(file, content);
      if (!Arrays.equals(redacted, content)) {
        Files.write(file, redacted);
      }
    }
  }

  private static boolean isText(Path file) {
    return TEXT_FILE.matcher(String.valueOf(file.getFileName())).matches();
  }

  private static String standIn(String path) {
    String whole = path.replaceFirst("(?<=.)/+$", "");
    return "$LOCAL-"
        + Digests.sha256(whole.getBytes(StandardCharsets.UTF_8)).substring(0, DIGITS)
        + (HOME.matcher(whole).matches() ? "" : whole.substring(whole.lastIndexOf('/')));
  }
}
