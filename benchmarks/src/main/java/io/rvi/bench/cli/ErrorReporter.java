package io.rvi.bench.cli;

import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.Problems;
import io.rvi.bench.os.LabException;
import io.rvi.bench.os.Secrets;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.spi.SettingException;
import io.rvi.spi.StartException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints one line per problem when a command fails, and chooses the exit code. */
final class ErrorReporter implements IExecutionExceptionHandler, IParameterExceptionHandler {
  private final Terminal terminal;

  ErrorReporter(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public int handleExecutionException(Exception e, CommandLine command, ParseResult parsed) {
    return report(e, parsed.originalArgs().contains("--verbose"));
  }

  @Override
  public int handleParseException(ParameterException e, String[] arguments) {
    String hint =
        e instanceof UnmatchedArgumentException unmatched ? ArgumentHints.of(unmatched) : "";
    terminal.complain(withoutSecrets(firstLine(e) + Problems.oneLine(hint), arguments));
    terminal.say("See \"" + e.getCommandLine().getCommandSpec().qualifiedName() + " --help\".");
    if (Arrays.asList(arguments).contains("--verbose")) {
      terminal.err().print(withoutSecrets(trace(e), arguments));
    }
    return ExitCode.USAGE;
  }

  private static String trace(Throwable e) {
    StringWriter trace = new StringWriter();
    e.printStackTrace(new PrintWriter(trace));
    return Secrets.inMessage(trace.toString());
  }

  /**
   * Redacts every argument that follows the key of a secret setting. If the user types a space
   * instead of an equals sign, the secret becomes a separate argument, which the error message may
   * quote.
   */
  private static String withoutSecrets(String text, String[] arguments) {
    String hidden = text;
    for (int i = 1; i < arguments.length; i++) {
      if (Secrets.isKey(arguments[i - 1])) {
        hidden = hidden.replace("'" + arguments[i] + "'", "'" + Secrets.HIDDEN + "'");
      }
    }
    return hidden;
  }

  /**
   * Converts an argument to a path. This replaces picocli's converter, whose error message would
   * include the raw exception.
   */
  static Path path(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new CommandLine.TypeConversionException(firstLine(e));
    }
  }

  int report(Throwable e, boolean isVerbose) {
    int exitCode = exitCode(e);
    if (e instanceof ConfigException invalid) {
      invalid.problems().forEach(terminal::complain);
    } else {
      terminal.complain(
          exitCode == ExitCode.INTERNAL
              ? "internal error: "
                  + Secrets.inMessage(e.toString())
                  + (isVerbose ? "" : " (--verbose shows the stack trace)")
              : firstLine(e));
    }
    if (isVerbose) {
      terminal.err().print(trace(e));
    }
    return exitCode;
  }

  private static int exitCode(Throwable e) {
    if (e instanceof CliException cliException) {
      return cliException.exitCode();
    }
    if (e instanceof ConfigException || e instanceof SettingException) {
      return ExitCode.CONFIGURATION;
    }
    if (e instanceof StartException start) {
      return start.kind() == StartException.Kind.CONFIGURATION
          ? ExitCode.CONFIGURATION
          : ExitCode.MACHINE;
    }
    if (e instanceof LabException lab) {
      return exitCodeOfLab(lab);
    }
    if (e instanceof NoSuchBundleException || e instanceof InvalidPathException) {
      return ExitCode.USAGE;
    }
    if (e instanceof BundleException bundle) {
      return bundle.isDamaged() ? ExitCode.VERIFICATION : ExitCode.MACHINE;
    }
    return ExitCode.INTERNAL;
  }

  /**
   * Returns the exit code for a lab failure. The code is {@code MACHINE}, unless the failure was
   * caused by an interruption or by an invalid configuration.
   */
  private static int exitCodeOfLab(LabException e) {
    Throwable cause = e.getCause();
    if (cause instanceof InterruptedException) {
      return ExitCode.INTERRUPTED;
    }
    if (cause instanceof StartException start) {
      return exitCode(start);
    }
    return cause instanceof LabException lab ? exitCodeOfLab(lab) : ExitCode.MACHINE;
  }

  private static String firstLine(Throwable e) {
    String message =
        e instanceof InvalidPathException path
            ? path.getInput()
                + ": not a usable file name; use a UTF-8 locale, such as LC_ALL=C.UTF-8"
            : e.getMessage();
    return Problems.oneLine(
        message == null ? e.toString() : message.lines().findFirst().orElse(e.toString()));
  }
}
