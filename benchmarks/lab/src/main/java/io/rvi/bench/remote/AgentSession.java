package io.rvi.bench.remote;

import io.rvi.bench.os.ProcessOutput;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An ssh or kubectl process that runs {@link AgentScript#SCRIPT} on a host. */
public final class AgentSession implements AutoCloseable {
  private static final long SETUP_MAX_S = 90;

  /** The minimum transfer rate. A file copy that is slower than this counts as stalled. */
  private static final long BYTES_PER_SECOND_MIN = 50_000;

  /** The time allowed for the remote command to clean up after its input has ended. */
  private static final long END_MAX_S = 30;

  private static final long LAST_WORDS_MAX_S = 2;
  private static final int LOGIN_OUTPUT_MAX = 64 << 10;

  private final HostSpec host;
  private final Process process;
  private final BufferedReader output;
  private final ProcessOutput errors;
  private final StringBuilder loginOutput = new StringBuilder();
  private volatile List<ProcessHandle> proxies = List.of();
  private SetupStage reached = SetupStage.CONNECTION;
  private String java = "";
  private String word = "";
  private @Nullable Ending ending;

  /** Starts the ssh or kubectl process for a host. */
  public AgentSession(HostSpec host) throws IOException {
    this(host, launch(AgentTransport.of(host)));
  }

  AgentSession(HostSpec host, Process process) {
    this.host = host;
    this.process = process;
    this.output = process.inputReader(StandardCharsets.UTF_8);
    this.errors = new ProcessOutput(process.getErrorStream());
  }

  /**
   * Starts the process with SIGINT ignored. Ctrl-C reaches the whole process group, and the harness
   * still needs its connections afterwards in order to clean up.
   */
  private static Process launch(AgentTransport transport) throws IOException {
    List<String> line =
        new ArrayList<>(List.of("sh", "-c", "trap '' INT; exec \"$@\"", "rvi-agent"));
    line.addAll(transport.line());
    return new ProcessBuilder(line).start();
  }

  /**
   * Copies the files that are missing from the host's cache, and returns the remote paths of all
   * the given files.
   *
   * @throws IOException with the cause and the remedy
   */
  public List<Path> cache(List<Upload> uploads) throws IOException {
    long bytes = uploads.stream().mapToLong(upload -> upload.file().toFile().length()).sum();
    return within(
        copyMaxSeconds(bytes),
        () -> {
          // Read before writing, so that all output is captured even if the login never runs the
          // script.
          expect("login");
          proxies = process.descendants().toList();
          reached = SetupStage.LOGIN;
          say(AgentScript.settings(host));
          java = expect("java ");
          reached = SetupStage.WORK_DIRECTORY;
          Path cache = Path.of(expect("cache "));
          for (Upload upload : uploads) {
            long size = Files.size(upload.file());
            // Send a timeout for the copy. The agent is not running yet, so its heartbeat timeout
            // cannot end a stalled copy.
            say(upload.name() + " " + size + " " + copyMaxSeconds(size));
            expect("send", "have");
            if (word.equals("send")) {
              Files.copy(upload.file(), input());
              input().flush();
              expect("have");
            }
          }
          say("");
          return uploads.stream().map(upload -> cache.resolve(upload.name())).toList();
        });
  }

  private static long copyMaxSeconds(long bytes) {
    return SETUP_MAX_S + bytes / BYTES_PER_SECOND_MIN;
  }

  /**
   * Runs a main class with the files from {@link #cache} as its class path. Its arguments are rvi's
   * directory, the address on which the host's servers listen, whether sudo is allowed, and the
   * pod's name (empty for an SSH host). The class must print {@link #ready} or {@link #failed}.
   *
   * @return the text that the class passed to {@link #ready}
   */
  public String start(String mainClass) throws IOException {
    return within(
        SETUP_MAX_S,
        () -> {
          reached = SetupStage.JAVA;
          say(mainClass);
          return expect("ready ");
        });
  }

  /** Returns the line that a started class prints to report success. */
  public static String ready(String text) {
    return AgentScript.MARK + "ready " + text;
  }

  /** Returns the line that a started class prints to report a failure's cause and remedy. */
  public static String failed(SetupStage stage, String text) {
    return AgentScript.MARK + AgentScript.ERROR + stage + " " + text.replaceAll("\\s+", " ");
  }

  /** The remote command's standard input. */
  public OutputStream input() {
    return process.getOutputStream();
  }

  /** The remote command's standard output. */
  public BufferedReader output() {
    return output;
  }

  private <T> T within(long seconds, Exchange<T> exchange) throws IOException {
    CompletableFuture<Boolean> stalled = new CompletableFuture<>();
    var unused =
        stalled
            .completeOnTimeout(true, seconds, TimeUnit.SECONDS)
            .thenAccept(
                late -> {
                  if (late) {
                    abort();
                  }
                });
    try {
      return exchange.run();
    } catch (IOException e) {
      // If a write failed, the script's last message is still unread. Read it for the diagnosis.
      if (output.ready()) {
        next();
      }
      throw new IOException(
          new Diagnosis(host, reached, java, word, end(stalled.getNow(false))).text(), e);
    } finally {
      stalled.complete(false);
    }
  }

  /**
   * Records how the process ended, and only then kills it, because the kill would hide the cause.
   */
  private synchronized Ending end(boolean isStalled) {
    if (ending == null) {
      Integer exitCode =
          isStalled
              ? null
              : process
                  .onExit()
                  .<@Nullable Integer>thenApply(Process::exitValue)
                  .completeOnTimeout(null, LAST_WORDS_MAX_S, TimeUnit.SECONDS)
                  .join();
      abort();
      String text = errors.text(Duration.ofSeconds(LAST_WORDS_MAX_S));
      ending = new Ending(loginOutput.toString(), text, exitCode);
    }
    return ending;
  }

  /** Ends a session whose agent no longer answers. */
  public void giveUp() {
    var unused = end(false);
  }

  /**
   * Explains why the agent no longer responds and what to do. For a pod, this queries the
   * Kubernetes API.
   */
  public String explainLoss() {
    Ending last = end(false);
    return AgentTransport.of(host)
        .afterLogin(last)
        .orElseGet(
            () ->
                new HostFailure(
                    SetupStage.JAVA,
                    "the session ended with exit code " + last.exitCode(),
                    last.sinceLogin(),
                    "check the memory of both machines, and what else may kill processes there"))
        .text();
  }

  private void say(String line) throws IOException {
    input().write((line + "\n").getBytes(StandardCharsets.UTF_8));
    input().flush();
  }

  /**
   * Reads the script's next message, which must start with one of the prefixes, and returns the
   * text after that prefix.
   */
  private String expect(String... prefixes) throws IOException {
    next();
    for (String prefix : prefixes) {
      if (word.startsWith(prefix)) {
        return word.substring(prefix.length());
      }
    }
    throw new IOException("expected " + prefixes[0] + ", not \"" + word + "\"");
  }

  private void next() throws IOException {
    word = "";
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      int mark = line.indexOf(AgentScript.MARK);
      // Accept only the login marker at first, because a login script may print anything, even our
      // script's prefix.
      if (reached == SetupStage.CONNECTION ? line.endsWith(AgentScript.LOGGED_IN) : mark >= 0) {
        word =
            reached == SetupStage.CONNECTION
                ? "login"
                : line.substring(mark + AgentScript.MARK.length());
        return;
      }
      if (loginOutput.length() < LOGIN_OUTPUT_MAX) {
        loginOutput.append(line).append('\n');
      }
    }
  }

  /**
   * Kills the process, which releases any threads that are blocked on it. Also kills the proxies
   * that ssh started for jump hosts. Those proxies were recorded at login, because they can no
   * longer be found as descendants once ssh has died.
   */
  public void abort() {
    List<ProcessHandle> children = process.descendants().toList();
    process.toHandle().destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
    proxies.forEach(ProcessHandle::destroyForcibly);
  }

  /** Ends the input, and waits for the remote command to finish. */
  @Override
  public void close() {
    try {
      input().close();
      process.waitFor(END_MAX_S, TimeUnit.SECONDS);
    } catch (IOException alreadyGone) {
      // The process has already exited, so there is nothing to wait for.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      abort();
    }
  }

  /** One step of the exchange with the script. */
  private interface Exchange<T> {
    T run() throws IOException;
  }
}
