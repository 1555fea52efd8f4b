package io.rvi.bench.remote;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The shell script that copies rvi to a host and starts its agent. The script is a constant. Paths
 * and addresses are sent as lines on its standard input, so no shell ever parses them.
 */
final class AgentScript {
  /**
   * The prefix of each line that the script prints. It distinguishes these lines from the output of
   * login scripts.
   */
  static final String MARK = "rvi: ";

  /**
   * The marker that the script prints first, on both standard output and standard error. Anything
   * before it was printed during login.
   */
  static final String LOGGED_IN = MARK + "login";

  /** The prefix of the message in which the agent reports a failed stage, a cause and a remedy. */
  static final String ERROR = "error ";

  /**
   * The text of the script. It first reads the host's settings from its input. It then reads one
   * line for each file to cache, with the file's name, size and timeout. An empty line ends that
   * list, and may be followed by a main class to run with those files.
   *
   * <p>The script contains no single quote, backslash or exclamation mark, and is sent as one line,
   * so every login shell passes it on unchanged. It detects Java 17 or later by the option {@code
   * --enable-native-access}. Relative paths are resolved against {@code $HOME}, because a login
   * script may have changed the working directory.
   */
  static final String SCRIPT =
      """
      say() { printf %s "rvi: $*"; echo; };
      intact() { [ -f "$1" ] && [ "$(sha256sum <"$1")" = "${name%.jar}  -" ]; };
      version() { "$@" -XX:-UsePerfData -Xmx32m -version </dev/null >&2; };
      recent() { version "$1" --enable-native-access=ALL-UNNAMED 2>/dev/null; };
      say login >&2; say login;
      IFS= read -r java; IFS= read -r work; read -r address; read -r sudo; read -r owner;
      case $java in ./*) java=$HOME/${java#./};; esac;
      case $work in ./*) work=$HOME/${work#./};; esac;
      unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS;
      [ "$java" = java ] && [ -n "$JAVA_HOME" ] && [ -x "$JAVA_HOME/bin/java" ] &&
        { java=$JAVA_HOME/bin/java; recent "$java" || { recent java && java=java; }; };
      say "java $java";
      command -v "$java" >/dev/null ||
        { printf %s "PATH=$PATH JAVA_HOME=$JAVA_HOME" >&2; say no-java; exit 1; };
      recent "$java" || { version "$java" && say old-java || say bad-java; exit 1; };
      umask 077;
      mkdir -p "$work/rvi-work/cache" &&
        { [ -O "$work/rvi-work" ] || { ls -ld "$work/rvi-work" >&2; false; }; } &&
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
      export LC_ALL=C.UTF-8;
      exec "$java" -XX:+UseSerialGC -Xmx512m -XX:-UsePerfData -Xlog:disable
        "-XX:ErrorFile=$work/agent-%p.crash"
        "-Djava.io.tmpdir=$work" "-Djna.tmpdir=$work" -cp "$jars" "$main" "$work" "$address" "$sudo"
        "$owner" "$3"
      """
          .strip()
          .replaceAll("\\n *", " ");

  private AgentScript() {}

  /** Returns the host's settings, formatted as the first lines of the script's input. */
  static String settings(HostSpec host) {
    // The script replaces a leading dot with the home directory.
    String java = host.java().matches("\\w[^/]*") ? host.java() : anchored(host.java());
    // The agent names its subdirectory after this value, or after the host's address if the value
    // is empty. For a pod, pass the pod's name, because a replacement pod has the same name and
    // volume but a different address.
    String owner = host.pod() == null ? "" : host.destination();
    return String.join(
        "\n", java, anchored(host.work()), host.address(), Boolean.toString(host.sudo()), owner);
  }

  /** Returns a command that reproduces a stage's failure when it is run on the host. */
  static String reproducing(HostSpec host, SetupStage stage, String java) {
    String work = remote(anchored(host.work()).replaceFirst("/?$", "/rvi-work"));
    return switch (stage) {
      case CONNECTION, LOGIN -> "true";
      case JAVA -> quoted(java) + " -version";
      case WORK_DIRECTORY -> "mkdir -p " + work + " && findmnt -o TARGET,AVAIL,OPTIONS -T " + work;
      case DATA_ADDRESS -> "ip -4 address";
      case FIREWALL -> "sudo -n nft list tables";
    };
  }

  /** Formats a command line as a user would type it, with shell quoting. */
  static String typed(List<String> words) {
    return words.stream().map(AgentScript::quoted).collect(Collectors.joining(" "));
  }

  private static String remote(String anchored) {
    return anchored.startsWith("./") ? "~/" + quoted(anchored.substring(2)) : quoted(anchored);
  }

  private static String quoted(String word) {
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  private static String anchored(String path) {
    return path.startsWith("/") ? path : "./" + path.replaceFirst("^~(/|$)", "");
  }
}
