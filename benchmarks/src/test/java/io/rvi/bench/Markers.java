package io.rvi.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Stands in for secrets, users and hosts. Each marker names the input that it was planted in, and
 * looks like no secret, so that only an allow-list keeps it out of a file.
 */
public final class Markers {
  private static final Pattern ANY = Pattern.compile("(?i)zqxjvkw[a-z0-9]+");

  private Markers() {}

  /** A Java agent that does nothing. */
  public static final class Agent {
    private Agent() {}

    public static void premain(String options) {}
  }

  public static String of(String input) {
    return "zqxjvkw" + input.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }

  /** Returns variables with markers, some of them in the flags that every JVM then inherits. */
  public static Map<String, String> environment(Path directory) throws IOException {
    return Map.of(
        "DEPLOY",
        of("variable"),
        "RVI_NO_SUCH_KEY",
        of("unknown variable"),
        "RVI_MYSQL_EXECUTABLE",
        of("key in variable"),
        "JAVA_TOOL_OPTIONS",
        "-Xss2m -Dsite=%s -Duser.name=%s -javaagent:%s=%s"
            .formatted(of("tool option"), of("user"), agent(directory), of("agent option")),
        "JDK_JAVA_OPTIONS",
        "-Dlogin=\"a %s\" -XX:ErrorFile=%s".formatted(of("jdk option"), of("error file")));
  }

  private static Path agent(Path directory) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", Agent.class.getName());
    Path jar = directory.resolve(of("agent") + ".jar");
    String name = Agent.class.getName().replace('.', '/') + ".class";
    try (OutputStream file = Files.newOutputStream(jar);
        JarOutputStream out = new JarOutputStream(file, manifest);
        InputStream code = Agent.class.getResourceAsStream("/" + name)) {
      out.putNextEntry(new JarEntry(name));
      code.transferTo(out);
    }
    return jar;
  }

  public static List<String> in(String text) {
    return ANY.matcher(text).results().map(MatchResult::group).distinct().toList();
  }

  /** Searches the name and content of every file in a directory, compressed ones included. */
  public static void assertNoneIn(Path directory) throws IOException {
    List<String> found = new ArrayList<>();
    List<Path> files;
    try (Stream<Path> all = Files.walk(directory)) {
      files = all.filter(Files::isRegularFile).toList();
    }
    for (Path file : files) {
      try (InputStream plain = Files.newInputStream(file);
          InputStream in = file.toString().endsWith(".gz") ? new GZIPInputStream(plain) : plain) {
        String name = directory.relativize(file).toString();
        String text = name + "\n" + new String(in.readAllBytes(), ISO_8859_1);
        in(text).forEach(marker -> found.add(marker + " in " + name));
      }
    }
    assertThat(files).isNotEmpty();
    assertThat(found).isEmpty();
  }
}
