package io.rvi.bench.bundle;

/**
 * Thrown when a name does not identify a bundle or a figure. The message suggests names that exist.
 */
public final class NoSuchBundleException extends Exception {
  /** Creates the exception with a one-line message. */
  public NoSuchBundleException(String message) {
    super(message);
  }
}
