package io.rvi.bench.internal.ssh;

import java.util.ArrayList;
import java.util.List;

/**
 * The command line of ssh. The remote command is a constant: paths and addresses follow as lines of
 * its input, so no shell ever parses them.
 */
final class SshCommand {
  /** Starts each line that the script prints, because a login script may print others. */
  static final String MARK = "rvi: ";

  /**
   * Reads the host's settings; then a name, size and timeout per file to cache, and an empty line;
   * then, if the input goes on, a main class to run on those files. It has no single quote,
   * backslash or exclamation mark, and is sent as one line, so every login shell passes it on
   * unchanged.
   */
  static final String SCRIPT =
      """
      say() { printf %s "rvi: $*"; echo; };
      intact() { [ -f "$1" ] && [ "$(sha256sum <"$1")" = "${name%.jar}  -" ]; };
      IFS= read -r java; IFS= read -r work; read -r address; read -r sudo;
      command -v "$java" >/dev/null || { say no-java; exit 1; };
      umask 077;
      mkdir -p "$work/rvi-work/cache" && [ -O "$work/rvi-work" ] &&
        work=$(cd "$work/rvi-work" && pwd -P) || { say no-directory; exit 1; };
      say "cache $work/cache";
      jars=;
      while read -r name size seconds && [ -n "$name" ]; do
        file=$work/cache/$name; jars=${jars:+$jars:}$file;
        intact "$file" || {
          say send;
          part=$(mktemp "$file.XXXXXX") && timeout "$seconds" head -c "$size" >"$part" &&
            intact "$part" && chmod u+x "$part" && mv -f "$part" "$file" ||
            { rm -f "$part"; say no-space; exit 1; }; };
        say have;
      done;
      read -r main || exit 0;
      set -- $SSH_CONNECTION;
      unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS;
      export LC_ALL=C.UTF-8;
      exec "$java" -XX:+UseSerialGC -Xmx512m -XX:-UsePerfData -Xlog:disable
        "-XX:ErrorFile=$work/agent-%p.crash"
        "-Djava.io.tmpdir=$work" "-Djna.tmpdir=$work" -cp "$jars" "$main" "$work" "${address:-$3}" "$sudo"
      """
          .strip()
          .replaceAll("\\n *", " ");

  private static final int CONNECT_MAX_S = 10;

  private SshCommand() {}

  /** Host-key checks, keys and jump hosts stay as the user has configured them. */
  static List<String> of(HostSpec host) {
    // Ctrl-C reaches the whole process group, and the harness needs its connections to clean up.
    List<String> line = new ArrayList<>(List.of("sh", "-c", "trap '' INT; exec \"$@\"", "rvi-ssh"));
    line.addAll(List.of("ssh", "-T", "-a", "-x"));
    for (String option :
        List.of(
            "BatchMode=yes",
            "ConnectTimeout=" + CONNECT_MAX_S,
            // A master would carry the user's own sessions, and rvi kills its ssh at the end.
            "ControlMaster=no",
            "ClearAllForwardings=yes",
            "RemoteCommand=none")) {
      line.addAll(List.of("-o", option));
    }
    add(line, "-F", host.login().config());
    add(line, "-p", host.login().port());
    add(line, "-i", host.login().keyFile());
    line.addAll(List.of("--", host.destination(), "sh -c '" + SCRIPT + "'"));
    return line;
  }

  private static void add(List<String> line, String option, String value) {
    if (!value.isEmpty()) {
      line.addAll(List.of(option, value));
    }
  }

  /** The first lines of the script's input. */
  static String settings(HostSpec host) {
    // The script starts in the home directory. A leading dot keeps a path from being an option.
    String java = host.java().matches("\\w[^/]*") ? host.java() : anchored(host.java());
    return String.join(
        "\n", java, anchored(host.work()), host.address(), Boolean.toString(host.sudo()));
  }

  private static String anchored(String path) {
    return path.startsWith("/") ? path : "./" + path.replaceFirst("^~(/|$)", "");
  }
}
