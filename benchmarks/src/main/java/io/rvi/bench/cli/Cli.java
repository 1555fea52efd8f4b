package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rvi.bench.cli.jmh.JmhCommand.Purpose;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.spi.BackendCommand;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Builds the command line and dispatches to the commands. */
final class Cli {
  private static final String JMH = "jmh";
  private static final String PLAN = "plan";
  private static final String VERBOSE = "--verbose";
  private static final List<String> MAIN = List.of(JMH, "run", PLAN, "cite", "compare", "review");

  private final Context context;
  private final Map<String, BackendCommand> backendCommands = new TreeMap<>();

  Cli(Context context) {
    this.context = context;
    ServiceLoader.load(BackendCommand.class).stream()
        .map(ServiceLoader.Provider::get)
        .sorted(Comparator.comparing(BackendCommand::name))
        .forEach(command -> backendCommands.put(command.name(), command));
  }

  /** Runs one command, and returns its exit code. */
  int run(List<String> arguments) {
    return context.terminal().finish(dispatch(arguments));
  }

  private int dispatch(List<String> arguments) {

    List<String> words = arguments.stream().dropWhile(VERBOSE::equals).toList();
    String first = words.isEmpty() ? "" : words.get(0);
    CommandLine commandLine = commandLine(first);
    Terminal terminal = context.terminal();
    List<String> rest = words.stream().skip(1).toList();
    // The jmh command and the backends' commands have their own option syntax, so pass their
    // arguments on unparsed.
    try {
      if (first.equals(JMH)) {
        return withExamples(JMH, rest, new JmhLauncher(context).run(Purpose.BUNDLE, rest));
      }
      if (first.equals(PLAN) && PlanCommand.namesBenchmark(rest) && !asksForHelp(rest)) {
        // The word jmh is optional here. As a pattern, it would select every benchmark.
        return new JmhLauncher(context)
            .run(
                Purpose.PLAN,
                rest.stream()
                    .filter(word -> !word.equals(VERBOSE))
                    .dropWhile(JMH::equals)
                    .toList());
      }
      BackendCommand backendCommand = backendCommands.get(first);
      if (backendCommand != null) {
        return withExamples(first, rest, backendCommand.run(rest, terminal.out(), terminal.err()));
      }
      if (arguments.isEmpty()) {
        commandLine.usage(terminal.err());
        return ExitCode.USAGE;
      }
      return commandLine.execute(arguments.toArray(new String[0]));
    } catch (RuntimeException | Error e) {
      // picocli passes exceptions to ErrorReporter, but does not pass errors such as a missing
      // class. Report such errors here.
      return new ErrorReporter(terminal).report(e, arguments.contains(VERBOSE));
    }
  }

  private static boolean asksForHelp(List<String> options) {
    return options.contains("--help") || options.contains("-h");
  }

  /**
   * Prints a command's examples if the command has just printed its help. Returns {@code exitCode}
   * unchanged.
   */
  private int withExamples(String command, List<String> options, int exitCode) {
    if (exitCode == ExitCode.FINE && asksForHelp(options)) {
      context.terminal().out().print(HelpExamples.section(command));
    }
    return exitCode;
  }

  private Map<String, Supplier<Object>> commands() {
    Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
    commands.put("run", () -> new RunCommand(context));
    commands.put("review", () -> new ReviewCommand(context));
    commands.put("attach", () -> new AttachCommand(context));
    commands.put(PLAN, () -> new PlanCommand(context));
    commands.put("sensitivity", () -> new SensitivityCommand(context));
    commands.put("predict", () -> new PredictCommand(context));
    commands.put("config", () -> new ConfigCommand(context));
    commands.put("doctor", () -> new DoctorCommand(context));
    commands.put("show", () -> new ShowCommand(context));
    commands.put("cite", () -> new CiteCommand(context));
    commands.put("compare", () -> new CompareCommand(context));
    commands.put("verify", () -> new VerifyCommand(context));
    commands.put("export", () -> new ExportCommand(context));
    commands.put("index", () -> new IndexCommand(context));
    commands.put("report", () -> new ReportCommand(context));
    commands.put("node", () -> new NodeCommand(context));
    commands.put("zookeeper", () -> new ZooKeeperCommand(context));
    return commands;
  }

  CommandLine commandLine() {
    return commandLine("");
  }

  /**
   * Builds the parser. If the first argument names a subcommand, the other subcommands are left
   * out, because building them is slow.
   */
  CommandLine commandLine(String first) {
    Terminal terminal = context.terminal();
    ErrorReporter failures = new ErrorReporter(terminal);
    CommandLine commandLine = new CommandLine(new RootCommand());
    Map<String, Supplier<Object>> commands = commands();
    if (commands.containsKey(first)) {
      commands.keySet().retainAll(List.of(first));
    }
    commands.forEach((name, command) -> commandLine.addSubcommand(name, command.get()));
    commandLine.addSubcommand(
        JMH, described("Measure the failures survived and the latency, or run any JMH benchmark."));
    backendCommands
        .values()
        .forEach(
            command -> commandLine.addSubcommand(command.name(), described(command.summary())));
    commandLine.addSubcommand(completion());
    commandLine.addSubcommand("help", new HelpCommand(this::dispatch));
    Map<String, IHelpSectionRenderer> sections = new HashMap<>(commandLine.getHelpSectionMap());
    sections.put(
        UsageMessageSpec.SECTION_KEY_FOOTER_HEADING,
        help -> HelpExamples.section(help.commandSpec().name()));
    sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
    sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Cli::commandGroups);
    return commandLine
        .setHelpSectionMap(sections)
        .setOut(new PrintWriter(terminal.out(), true, UTF_8))
        .setErr(new PrintWriter(terminal.err(), true, UTF_8))
        .setColorScheme(
            CommandLine.Help.defaultColorScheme(terminal.hasColour() ? Ansi.ON : Ansi.OFF))
        .setUsageHelpWidth(Math.min(Math.max(terminal.columns(), 60), 120))
        .setUsageHelpLongOptionsMaxWidth(32)
        .registerConverter(Path.class, ErrorReporter::path)
        .setExecutionExceptionHandler(failures)
        .setParameterExceptionHandler(failures);
  }

  private static String commandGroups(CommandLine.Help help) {
    Map<String, CommandLine.Help> rest = new LinkedHashMap<>(help.subcommands());
    if (rest.isEmpty()) {
      return "";
    }
    Map<String, CommandLine.Help> main = new LinkedHashMap<>();
    MAIN.stream().filter(rest::containsKey).forEach(name -> main.put(name, rest.remove(name)));
    return "%nCommands for a design review:%n%s".formatted(help.commandList(main))
        + "%nOther commands, which \"rvi help COMMAND\" explains:%n".formatted()
        + group(rest, "Setup", List.of("config", "doctor", "completion", "help"))
        + group(rest, "Results", List.of("show", "report", "export", "verify", "index"))
        + group(rest, "Further questions", List.of("attach", "predict", "sensitivity"))
        + group(rest, "Servers and tools", List.copyOf(rest.keySet()));
  }

  /** Names some commands on one line of the help, and removes them from {@code rest}. */
  private static String group(
      Map<String, CommandLine.Help> rest, String title, List<String> names) {
    List<String> present = names.stream().filter(rest::containsKey).toList();
    present.forEach(rest::remove);
    return "  %-19s%s%n".formatted(title + ":", String.join(", ", present));
  }

  /**
   * Creates a placeholder subcommand, whose only purpose is to appear in the help's list of
   * commands.
   */
  private static CommandSpec described(String summary) {
    CommandSpec spec = CommandSpec.create();
    spec.usageMessage().description(summary.replace("%", "%%"));
    return spec;
  }

  private static CommandLine completion() {
    CommandLine commandLine = new CommandLine(new AutoComplete.GenerateCompletion());
    commandLine
        .getCommandSpec()
        .name("completion")
        .usageMessage()
        .description(
            "Print a completion script for bash and zsh.",
            "Load it with: source <(rvi completion)");
    return commandLine;
  }
}
