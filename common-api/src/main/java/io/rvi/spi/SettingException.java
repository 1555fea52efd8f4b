package io.rvi.spi;

import java.util.List;
import java.util.stream.Collectors;

/** An invalid setting: an unknown key, a malformed value or a value out of range. */
public final class SettingException extends RuntimeException {
  private final String key;
  private final String complaint;
  private final List<SettingException> others;

  /**
   * Creates the exception.
   *
   * @param key the key at fault
   * @param complaint what is wrong and what is expected
   */
  public SettingException(String key, String complaint) {
    this(key, complaint, List.of());
  }

  private SettingException(String key, String complaint, List<SettingException> others) {
    super(
        others.stream()
            .map(other -> "\n" + other.getMessage())
            .collect(Collectors.joining("", "setting " + key + ": " + complaint, "")));
    this.others = List.copyOf(others);
    this.key = key;
    this.complaint = complaint;
  }

  /** Throws the first fault, if there is one, with the rest as its {@link #others}. */
  public static void throwIfAny(List<SettingException> faults) {
    if (!faults.isEmpty()) {
      SettingException first = faults.get(0);
      throw new SettingException(first.key, first.complaint, faults.subList(1, faults.size()));
    }
  }

  /** The further faults that the same check found, so that a user can mend them all at once. */
  public List<SettingException> others() {
    return others;
  }

  /** The key at fault. */
  public String key() {
    return key;
  }

  /** What is wrong and what is expected, without the key. */
  public String complaint() {
    return complaint;
  }
}
