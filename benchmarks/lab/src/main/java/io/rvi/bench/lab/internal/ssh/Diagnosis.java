package io.rvi.bench.lab.internal.ssh;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Explains a session that ended early: its stage, the cause in the host's words, the remedy and a
 * command that shows the same.
 *
 * @param reached the last stage that the script announced, or the connection before that
 * @param java the command that the script chose
 * @param word the script's last word, if it had one
 * @param output what the login printed on standard output
 * @param errors the standard error of ssh, which includes banners and the remote command's
 * @param exitCode of ssh; null if it stalled
 */
record Diagnosis(
    HostSpec host,
    SetupStage reached,
    String java,
    String word,
    String output,
    String errors,
    @Nullable Integer exitCode) {
  private static final int SSH_FAILED = 255;
  private static final int NO_COMMAND = 127;
  private static final int QUOTED_LINES_MAX = 3;
  private static final int QUOTED_CHARACTERS_MAX = 400;

  private static final String SET_JAVA =
      "install a JDK 17 or later there, or set hostJava to its bin/java";
  private static final String SET_WORK = "set hostWork to another directory";

  /** ssh exits with 255 whatever went wrong. Whole lines must match, so that banners do not. */
  private enum Complaint {
    CHANGED_KEY("@ +WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! +@"),
    UNKNOWN_KEY("Host key verification failed\\."),
    REFUSED(
        "(\\S+@\\S+: )?Permission denied \\(\\S*\\)\\."
            + "|Received disconnect .*authentication failures.*"
            + "|(Load key|Warning: Identity file|no such identity:) .*"),
    UNREACHABLE(
        "ssh: (connect to host|Could not resolve) .*|channel \\d+: open failed: .*"
            + "|Connection (timed out during banner exchange|to .* timed out)"),
    NO_USER("No user exists for uid \\d+"),
    NO_CLIENT("rvi-ssh: .*ssh: not found");

    private final String line;

    Complaint(String line) {
      this.line = line;
    }

    List<String> in(String errors) {
      return lines(errors).stream().filter(Pattern.compile(line).asMatchPredicate()).toList();
    }
  }

  /** One line for the user. */
  String text() {
    if (word.startsWith(SshCommand.ERROR)) {
      String[] parts = word.substring(SshCommand.ERROR.length()).split(" ", 2);
      return text(SetupStage.valueOf(parts[0]), parts[1]);
    }
    if (reached == SetupStage.CONNECTION) {
      return beforeLogin();
    }
    // What precedes the script's mark is a banner or comes from a login script.
    int mark = errors.lastIndexOf(SshCommand.LOGGED_IN);
    List<String> said =
        lines(errors.substring(mark < 0 ? 0 : mark + SshCommand.LOGGED_IN.length()));
    return switch (word) {
      case "no-java" ->
          text(
              SetupStage.JAVA,
              "no JDK: " + java + " was not found",
              said,
              SET_JAVA + " (login profiles are not read)");
      case "old-java" -> text(SetupStage.JAVA, "its Java is too old", said, SET_JAVA);
      case "bad-java" -> text(SetupStage.JAVA, java + " does not start", said, SET_JAVA);
      case "no-directory" ->
          text(
              SetupStage.WORK_DIRECTORY,
              "cannot create a directory rvi-work of its own in " + host.work(),
              said,
              SET_WORK);
      case "no-space" ->
          text(
              SetupStage.WORK_DIRECTORY, "cannot store the jars in " + host.work(), said, SET_WORK);
      default -> withoutLastWord(said);
    };
  }

  private String withoutLastWord(List<String> said) {
    if (exitCode == null || exitCode == SSH_FAILED) {
      return text(
          SetupStage.CONNECTION,
          "it ended or stalled after login",
          said,
          "check the network and retry");
    }
    return reached == SetupStage.JAVA
        ? text(SetupStage.JAVA, "rvi's agent exited with code " + exitCode, said, SET_JAVA)
        : text(reached, "the shell exited with code " + exitCode, said, "check the host");
  }

  private String beforeLogin() {
    boolean isOfSsh = exitCode != null && (exitCode == SSH_FAILED || exitCode == NO_COMMAND);
    for (Complaint complaint : Complaint.values()) {
      List<String> said = complaint.in(errors);
      // A missing key file is only a warning, which a failed connection may follow.
      boolean isMoot =
          complaint == Complaint.REFUSED && !Complaint.UNREACHABLE.in(errors).isEmpty();
      if (isOfSsh && !said.isEmpty() && !isMoot) {
        return of(complaint, said);
      }
    }
    List<String> all = lines(errors + "\n" + output);
    List<String> last = all.subList(Math.max(0, all.size() - QUOTED_LINES_MAX), all.size());
    return exitCode != null && exitCode == SSH_FAILED
        ? text(
            SetupStage.CONNECTION,
            "ssh gave up",
            last,
            "check the SSH configuration and sshd's log")
        : text(
            SetupStage.LOGIN,
            "the account ran no command",
            last,
            "use one with a Linux shell whose login scripts neither wait nor exit");
  }

  private String of(Complaint complaint, List<String> said) {
    String once = "run \"" + SshCommand.login(host) + "\" once";
    return switch (complaint) {
      case CHANGED_KEY ->
          text(
              SetupStage.CONNECTION,
              "its host key has changed",
              said,
              "if you expected that, remove the old key with ssh-keygen -R and " + once);
      case UNKNOWN_KEY ->
          text(
              SetupStage.CONNECTION,
              "its host key is not known",
              said,
              once + " and check the fingerprint");
      case REFUSED ->
          text(SetupStage.LOGIN, "refused", said, "check the user, and load your key with ssh-add");
      case UNREACHABLE ->
          text(
              SetupStage.CONNECTION,
              "unreachable",
              said,
              "check its name and port, the network and that sshd runs");
      case NO_USER ->
          text(
              SetupStage.CONNECTION,
              "ssh does not know the local user",
              said,
              "add this user id to /etc/passwd");
      case NO_CLIENT ->
          text(
              SetupStage.CONNECTION, "this machine has no ssh", said, "install the OpenSSH client");
    };
  }

  private String text(SetupStage stage, String cause, List<String> said, String remedy) {
    String quote = String.join(" / ", said.stream().limit(QUOTED_LINES_MAX).toList());
    if (quote.length() > QUOTED_CHARACTERS_MAX) {
      quote = quote.substring(0, QUOTED_CHARACTERS_MAX) + "...";
    }
    return text(stage, cause + (quote.isEmpty() ? "" : " (" + quote + ")") + "; " + remedy);
  }

  private String text(SetupStage stage, String causeAndRemedy) {
    return stage.label()
        + ": "
        + causeAndRemedy
        + "; to reproduce: "
        + SshCommand.reproducing(host, stage, java);
  }

  /** Without control characters, which a terminal would obey. */
  private static List<String> lines(String text) {
    return text.lines()
        .map(line -> line.replaceAll("\\p{Cntrl}", " ").strip())
        .filter(line -> !line.isEmpty())
        .toList();
  }
}
