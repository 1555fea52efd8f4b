package io.rvi.bench.os;

import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which of the user's values a bundle or result file may hold. A value is kept only if its
 * form is known to be safe. Any other value may be a secret or name a user or a host, so only its
 * name is kept.
 */
public final class Shareable {
  private static final String QUANTITY =
      "-?\\d+(\\.\\d+)?(e-?\\d+)? ?([num]?s|min|[hd%b]|[kmgt](i?b)?)?";

  /** The choices that the settings of Kafka, Ratis, the JVM, Netty and JMH's profilers offer. */
  private static final String CHOICE =
      "true|false|on|off|auto|none|all"
          + "|gzip|snappy|lz4|zstd|uncompressed|producer|delete|rebootstrap|plaintext"
          + "|exception|warn_and_return|createtime|logappendtime|org\\.apache\\.kafka\\.[\\w.]+"
          + "|gc|safepoint|summary|detail|generational|(java|jdk)\\.[a-z.]+/[a-z.]+=all-unnamed"
          + "|pooled|unpooled|adaptive|disabled|simple|advanced|paranoid"
          + "|cpu|alloc|lock|wall|itimer|cycles|flamegraph|jfr|text";

  private static final Pattern QUANTITY_FORM = Pattern.compile(QUANTITY, Pattern.CASE_INSENSITIVE);
  private static final Pattern CHOICE_FORM = Pattern.compile(CHOICE, Pattern.CASE_INSENSITIVE);

  /** A JVM flag's name, with the size of a flag such as {@code -Xmx1g}, and then its value. */
  private static final Pattern JVM_FLAG =
      Pattern.compile("(-XX:[+-]?\\w+|-D[\\w.-]+|--?[A-Za-z][\\w-]*)([=:]?)(.*)", Pattern.DOTALL);

  /** The system properties that tune the measured code. In any other, a number may be a PIN. */
  private static final Pattern TUNING_PROPERTY =
      Pattern.compile("-D(java|jdk|sun|jmh|rvi|io\\.netty|org\\.apache\\.ratis)\\..*");

  private Shareable() {}

  /** Whether a valid value of a backend's key, declared or passed through, may be stored. */
  public static boolean admits(LogBackend backend, String key, String text) {
    List<Setting<?>> all = backend.settings();
    return all.stream()
        .filter(setting -> setting.key().equals(key))
        .findFirst()
        .or(() -> all.stream().filter(Setting::isPassThrough).findFirst())
        .filter(setting -> admits(setting, key, text))
        .isPresent();
  }

  private static boolean admits(Setting<?> setting, String key, String text) {
    String standard = setting.defaultText();
    boolean takesQuantities =
        setting.isPassThrough() || items(standard).allMatch(Shareable::isQuantity);
    boolean isSafe = isClosed(setting.type().parse(standard)) || (takesQuantities && isPlain(text));
    // A password may be a number.
    return text.equals(standard) || (isSafe && !Secrets.isKey(key));
  }

  /** Whether a value has a type that leaves no room for a name. */
  private static boolean isClosed(Object value) {
    return value instanceof List<?> list
        ? !list.isEmpty() && isClosed(list.get(0))
        : value instanceof Number
            || value instanceof Boolean
            || value instanceof Duration
            || value instanceof Enum;
  }

  /** Returns a JVM flag as it is stored. An agent or a path leaves only the flag's name. */
  public static String jvmFlag(String flag) {
    Matcher parts = JVM_FLAG.matcher(flag);
    if (!parts.matches()) {
      return Secrets.HIDDEN;
    }
    String name = parts.group(1);
    String value = parts.group(3);
    boolean isKnown = !name.startsWith("-D") || TUNING_PROPERTY.matcher(name).matches();
    return value.isEmpty() || (isKnown && !Secrets.isKey(name) && isPlain(value))
        ? flag
        : name + parts.group(2) + Secrets.HIDDEN;
  }

  /** Returns a profiler's options, such as {@code lines=3;dir=out}, as they are stored. */
  public static String profilerOptions(String options) {
    return Stream.of(options.split(";", -1))
        .map(option -> option.split("=", 2))
        .map(
            parts ->
                parts.length == 2 && !isPlain(parts[1])
                    ? parts[0] + "=" + Secrets.HIDDEN
                    : String.join("=", parts))
        .collect(Collectors.joining(";"));
  }

  /** Whether a text consists of quantities and known choices. */
  public static boolean isPlain(String text) {
    return items(text).allMatch(item -> isQuantity(item) || CHOICE_FORM.matcher(item).matches());
  }

  /** Whether a text is a number, with or without a unit. */
  public static boolean isQuantity(String text) {
    return QUANTITY_FORM.matcher(text).matches();
  }

  private static Stream<String> items(String text) {
    return Stream.of(text.split(",", -1)).map(String::strip);
  }
}
