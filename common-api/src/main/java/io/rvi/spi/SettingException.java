package io.rvi.spi;

/** An invalid setting: an unknown key, a malformed value or a value out of range. */
public final class SettingException extends RuntimeException {
  private final String key;
  private final String complaint;

  /**
   * Creates the exception.
   *
   * @param key the key at fault
   * @param complaint what is wrong and what is expected
   */
  public SettingException(String key, String complaint) {
    super("setting " + key + ": " + complaint);
    this.key = key;
    this.complaint = complaint;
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
