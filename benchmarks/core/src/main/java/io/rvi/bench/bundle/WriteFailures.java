package io.rvi.bench.bundle;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;

/** Turns a failure to write a bundle into a message for the user. */
final class WriteFailures {
  private WriteFailures() {}

  static BundleException wrap(String place, IOException e) {
    if (e instanceof BundleException bundleException) {
      return bundleException;
    }
    return new BundleException(place + ": " + cause(e) + "; choose another with -o", e);
  }

  private static String cause(IOException e) {
    if (e instanceof AccessDeniedException) {
      return "not writable";
    }
    if (e instanceof FileAlreadyExistsException) {
      return "is a file, not a directory";
    }
    String reason = e instanceof FileSystemException system ? system.getReason() : e.getMessage();
    return reason == null ? e.toString() : reason;
  }
}
