package io.rvi.bench.internal.ssh;

/** Turns what ssh and the remote script printed into a cause and a remedy. */
final class Diagnosis {
  private Diagnosis() {}

  /**
   * Explains a session that ended early.
   *
   * @param word the script's last word, if it had one
   * @param errors the standard error of ssh, which includes the remote command's
   */
  static String of(HostSpec host, String word, String errors) {
    String last =
        errors
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .reduce((a, b) -> b)
            .orElse("no message");
    String setJava = "; install a JDK 17 or later there, or set hostJava to its bin/java";
    String setWork = "; set hostWork to another directory";
    if (word.startsWith("error ")) {
      return word.substring("error ".length());
    }
    return switch (word) {
      case "no-java" -> "no JDK: " + host.java() + " was not found" + setJava;
      case "no-directory" ->
          "cannot create a directory rvi-work of its own in " + host.work() + setWork;
      case "no-space" -> "cannot store the jars in " + host.work() + " (" + last + ")" + setWork;
      default ->
          errors.contains("UnsupportedClassVersionError")
              ? "its Java is too old" + setJava
              : ofSsh(host, errors, last);
    };
  }

  private static String ofSsh(HostSpec host, String errors, String last) {
    String login = "\"ssh " + host.destination() + "\"";
    if (errors.contains("HOST IDENTIFICATION HAS CHANGED")) {
      return "its host key has changed; if you expected that, remove the old key with ssh-keygen -R and run "
          + login
          + " once";
    }
    if (errors.contains("Host key verification failed")) {
      return "its host key is not known; run " + login + " once and check the fingerprint";
    }
    if (errors.contains("Permission denied (")) {
      return "login was refused; load your key with ssh-add, so that " + login + " asks nothing";
    }
    if (errors.contains("ssh: not found")) {
      return "this machine has no ssh; install the OpenSSH client";
    }
    if (last.matches("ssh: (connect to host|Could not resolve).*|.*timed out.*")) {
      return "unreachable (" + last + "); check its name, the network and that sshd runs";
    }
    return "the connection ended or stalled ("
        + last
        + "); check that "
        + login
        + " gives a Linux shell";
  }
}
