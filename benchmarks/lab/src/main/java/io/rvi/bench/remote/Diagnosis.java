package io.rvi.bench.remote;

import java.util.List;

/**
 * Explains why a session ended during setup. The explanation gives the stage, the cause with the
 * host's output, the remedy and a command that reproduces the failure.
 *
 * @param reached the last stage that the script announced, or the connection stage if it announced
 *     none
 * @param java the Java command that the script chose
 * @param word the script's last message, if any
 */
record Diagnosis(HostSpec host, SetupStage reached, String java, String word, Ending ending) {
  private static final String SET_JAVA =
      "install a JDK 17 or later there, or set hostJava to its bin/java";
  private static final String SET_WORK = "set hostWork to another directory";

  /** Returns the explanation as one line for the user. */
  String text() {
    if (word.startsWith(AgentScript.ERROR)) {
      String[] parts = word.substring(AgentScript.ERROR.length()).split(" ", 2);
      return text(SetupStage.valueOf(parts[0]), parts[1]);
    }
    HostFailure failure =
        reached == SetupStage.CONNECTION
            ? AgentTransport.of(host).beforeLogin(ending)
            : afterLogin();
    return text(failure.stage(), failure.text());
  }

  private String text(SetupStage stage, String causeAndRemedy) {
    return stage.label()
        + ": "
        + causeAndRemedy
        + "; to reproduce: "
        + AgentTransport.of(host).typed(AgentScript.reproducing(host, stage, java));
  }

  private HostFailure afterLogin() {
    List<String> said = ending.sinceLogin();
    return switch (word) {
      case "no-java" ->
          new HostFailure(
              SetupStage.JAVA,
              "no JDK: " + java + " was not found",
              said,
              SET_JAVA + " (login profiles are not read)");
      case "old-java" -> new HostFailure(SetupStage.JAVA, "its Java is too old", said, SET_JAVA);
      case "bad-java" -> new HostFailure(SetupStage.JAVA, java + " does not start", said, SET_JAVA);
      case "no-directory" ->
          new HostFailure(
              SetupStage.WORK_DIRECTORY,
              "cannot create a directory rvi-work of its own in " + host.work(),
              said,
              SET_WORK);
      case "no-space" ->
          new HostFailure(
              SetupStage.WORK_DIRECTORY, "cannot store the jars in " + host.work(), said, SET_WORK);
      default -> AgentTransport.of(host).afterLogin(ending).orElseGet(() -> exit(said));
    };
  }

  private HostFailure exit(List<String> said) {
    String exited = " exited with code " + ending.exitCode();
    return reached == SetupStage.JAVA
        ? new HostFailure(SetupStage.JAVA, "rvi's agent" + exited, said, SET_JAVA)
        : new HostFailure(reached, "the shell" + exited, said, "check the host");
  }
}
