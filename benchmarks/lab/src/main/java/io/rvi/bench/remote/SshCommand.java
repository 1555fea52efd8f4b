package io.rvi.bench.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reaches a host through the system's OpenSSH client. */
record SshCommand(HostSpec host) implements AgentTransport {
  private static final int CONNECT_MAX_S = 10;
  private static final int SSH_FAILED = 255;
  private static final int NO_COMMAND = 127;

  /**
   * Known ssh errors, recognized by their messages because ssh exits with 255 for all of them. The
   * patterns match whole lines, so that banners do not match by accident.
   */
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
    NO_CLIENT("rvi-agent: .*ssh: not found");

    private final String line;

    Complaint(String line) {
      this.line = line;
    }

    List<String> in(String errors) {
      return Ending.lines(errors).stream()
          .filter(Pattern.compile(line).asMatchPredicate())
          .toList();
    }
  }

  /**
   * Returns the ssh command line. It does not override the user's configuration of host key checks,
   * keys or jump hosts.
   */
  @Override
  public List<String> line() {
    List<String> line = new ArrayList<>(List.of("ssh", "-T", "-a", "-x"));
    for (String option :
        List.of(
            "BatchMode=yes",
            "ConnectTimeout=" + CONNECT_MAX_S,
            // Ends ssh within a minute if the host goes silent after rvi was killed.
            "ServerAliveInterval=15",
            "ServerAliveCountMax=4",
            // Never become a control master. The user's own sessions would then depend on this ssh
            // process, which rvi kills on exit.
            "ControlMaster=no",
            "ClearAllForwardings=yes",
            "RemoteCommand=none")) {
      line.addAll(List.of("-o", option));
    }
    line.addAll(options(host.login()));
    line.addAll(List.of("--", host.destination(), "sh -c '" + AgentScript.SCRIPT + "'"));
    return line;
  }

  @Override
  public String typed(String command) {
    return typed(List.of("ssh", "-o", "BatchMode=yes"), List.of(command));
  }

  private String typed(List<String> start, List<String> command) {
    return AgentScript.typed(
        Stream.of(start, options(host.login()), List.of(host.destination()), command)
            .flatMap(List::stream)
            .toList());
  }

  @Override
  public HostFailure beforeLogin(Ending ending) {
    String errors = ending.errors();
    boolean isOfSsh = ending.isExit(SSH_FAILED) || ending.isExit(NO_COMMAND);
    for (Complaint complaint : Complaint.values()) {
      List<String> said = complaint.in(errors);
      // If the host is unreachable, report that rather than a refused login. ssh only warns about a
      // missing key file, and may then fail to connect for another reason.
      boolean isMoot =
          complaint == Complaint.REFUSED && !Complaint.UNREACHABLE.in(errors).isEmpty();
      if (isOfSsh && !said.isEmpty() && !isMoot) {
        return of(complaint, said);
      }
    }
    return ending.isExit(SSH_FAILED)
        ? new HostFailure(
            SetupStage.CONNECTION,
            "ssh gave up",
            ending.lastLines(),
            "check the SSH configuration and sshd's log")
        : new HostFailure(
            SetupStage.LOGIN,
            "the account ran no command",
            ending.lastLines(),
            "use one with a Linux shell whose login scripts neither wait nor exit");
  }

  @Override
  public Optional<HostFailure> afterLogin(Ending ending) {
    return ending.exitCode() == null || ending.isExit(SSH_FAILED)
        ? Optional.of(
            new HostFailure(
                SetupStage.CONNECTION,
                "it ended or stalled after login",
                ending.sinceLogin(),
                "check the network and retry"))
        : Optional.empty();
  }

  private HostFailure of(Complaint complaint, List<String> said) {
    String once = "run \"" + typed(List.of("ssh"), List.of()) + "\" once";
    return switch (complaint) {
      case CHANGED_KEY ->
          new HostFailure(
              SetupStage.CONNECTION,
              "its host key has changed",
              said,
              "if you expected that, remove the old key with ssh-keygen -R and " + once);
      case UNKNOWN_KEY ->
          new HostFailure(
              SetupStage.CONNECTION,
              "its host key is not known",
              said,
              once + " and check the fingerprint");
      case REFUSED ->
          new HostFailure(
              SetupStage.LOGIN, "refused", said, "check the user, and load your key with ssh-add");
      case UNREACHABLE ->
          new HostFailure(
              SetupStage.CONNECTION,
              "unreachable",
              said,
              "check its name and port, the network and that sshd runs");
      case NO_USER ->
          new HostFailure(
              SetupStage.CONNECTION,
              "ssh does not know the local user",
              said,
              "add this user id to /etc/passwd");
      case NO_CLIENT ->
          new HostFailure(
              SetupStage.CONNECTION, "this machine has no ssh", said, "install the OpenSSH client");
    };
  }

  private static List<String> options(HostSpec.Login login) {
    List<String> line = new ArrayList<>();
    add(line, "-F", login.config());
    add(line, "-p", login.port());
    add(line, "-i", login.keyFile());
    return line;
  }

  private static void add(List<String> line, String option, String value) {
    if (!value.isEmpty()) {
      line.addAll(List.of(option, value));
    }
  }
}
