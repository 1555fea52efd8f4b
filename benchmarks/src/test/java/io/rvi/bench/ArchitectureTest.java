package io.rvi.bench;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import io.rvi.bench.baseline.BaselineSpec;
import io.rvi.bench.baseline.RunningBaseline;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.report.Analysis;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.Experiments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.openjdk.jmh.annotations.Benchmark;

/** The rules that the order of packages, which {@link PackageOrderTest} checks, does not imply. */
@AnalyzeClasses(packages = "io.rvi.bench", importOptions = Sources.MainCode.class)
@ArchTag("slow")
final class ArchitectureTest {
  /** The shared packages that turn stored data into figures and documents. */
  private static final String[] ANALYSIS = {
    "..bench.figure",
    "..bench.bundle",
    "..bench.upgrade",
    "..bench.analysis",
    "..bench.verify",
    "..bench.render",
    "..bench.report"
  };

  @ArchTest
  static final ArchRule NO_BACKEND_IS_KNOWN =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.rvi.isr..",
              "io.rvi.raft..",
              "io.rvi.reference..",
              "io.rvi.memory..",
              "org.apache.ratis..",
              "org.apache.curator..");

  @ArchTest
  static final ArchRule RESULTS_KNOW_NOTHING_OF_HOW_THEY_CAME_ABOUT =
      noClasses()
          .that()
          .resideInAnyPackage("..bench.figure", "..bench.bundle")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "..bench.fault",
              "..bench.link",
              "..bench.history",
              "..bench.baseline",
              "..bench.remote");

  @ArchTest
  static final ArchRule CLUSTERS_JUDGE_NOTHING =
      noClasses()
          .that()
          .resideInAnyPackage(
              "..bench.os",
              "..bench.link",
              "..bench.host",
              "..bench.remote",
              "..bench.lab",
              "..bench.fault")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("..bench.stats", "..bench.model", "..bench.history");

  @ArchTest
  static final ArchRule THE_CHECKER_KNOWS_ONLY_API_AND_SPI =
      classes()
          .that()
          .resideInAPackage("io.rvi.bench.history")
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage(
              "java..", "io.rvi.api", "io.rvi.spi", "io.rvi.bench.history", "org.jspecify..");

  @ArchTest
  static final ArchRule STATISTICS_AND_MODEL_ARE_ARITHMETIC =
      noClasses()
          .that()
          .resideInAnyPackage("..bench.stats..", "..bench.model..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("java.io..", "java.nio..");

  @ArchTest
  static final ArchRule NOBODY_BUT_THE_COMMAND_LINE_PARSES_IT =
      noClasses()
          .that()
          .resideOutsideOfPackage("..bench.cli..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("picocli..");

  @ArchTest
  static final ArchRule PROPERTIES_ARE_READ_IN_THE_COMMAND_LINE =
      noClasses()
          .that()
          .resideOutsideOfPackages("..bench.cli..", "..bench.doctor")
          .should()
          .callMethod(System.class, "getProperty", String.class)
          .orShould()
          .callMethod(System.class, "getProperty", String.class, String.class)
          .orShould()
          .callMethod(System.class, "getenv")
          .orShould()
          .callMethod(System.class, "getenv", String.class);

  @ArchTest
  static final ArchRule CONCRETE_CLASSES_ARE_FINAL =
      classes()
          .that()
          .areTopLevelClasses()
          .and()
          .areNotInterfaces()
          .and()
          .doNotHaveModifier(JavaModifier.ABSTRACT)
          // JMH's state classes are exempt, because JMH generates subclasses of them.
          .and()
          .resideOutsideOfPackage("..bench.jmh..")
          .should()
          .haveModifier(JavaModifier.FINAL);

  @ArchTest
  static final ArchRule COMMANDS_NAME_NO_EXPERIMENT =
      noClasses()
          .that()
          .resideInAnyPackage(
              "..bench.cli",
              "..bench.terminal",
              "..bench.doctor",
              "..bench.review",
              "..bench.predict")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("..bench.experiment..", "..bench.claims");

  /**
   * Checks that shared code contains no experiment's name. The test reads the sources, because
   * ArchUnit cannot see string constants in compiled classes.
   */
  @ArchTest
  static void sharedCodeSpellsNoExperimentsName(JavaClasses all) throws IOException {
    Pattern names =
        Pattern.compile(
            Experiments.all().stream()
                .map(Experiment::name)
                .collect(Collectors.joining("|", "\"/?(", ")([\"/]|, [a-z]+[\",]|\\.csv)")));
    List<String> found = new ArrayList<>();
    for (JavaClass type : all) {
      // Metrics selects the figures of all experiments, and KeyPhrases orders their conditions.
      // The package remote spells the verbs of kubectl, which an experiment may share.
      if (type.isTopLevelClass()
          && !Set.of("Metrics", "KeyPhrases").contains(type.getSimpleName())
          && !type.getPackageName()
              .matches(".*[.](experiment[.].*|claims|attach|upgrade|remote|jmh_generated)")) {
        String source = Files.readString(Sources.file(type));
        names
            .matcher(source)
            .results()
            .forEach(name -> found.add(type.getSimpleName() + ": " + name.group(1)));
      }
    }
    // The allowed matches are names that have already been released: kinds of plan steps, file
    // names, JSON fields, configuration keys and JMH result labels.
    assertThat(found)
        .as("let the experiment declare it")
        .containsOnly(
            "Step: latency",
            "DerivedTables: tolerance",
            "DerivedTables: durability",
            "DerivedTables: slow",
            "FaultSchedule: faults",
            "FaultsKey: faults",
            "SaturationAgainstFloor: rate",
            "Failover: outage");
  }

  @ArchTest
  static void everyBenchmarkBelongsToOneExperiment(JavaClasses all) {
    assertThat(Experiments.all().stream().flatMap(one -> one.benchmarks().stream()))
        .containsExactlyInAnyOrderElementsOf(
            all.stream()
                .filter(
                    type ->
                        type.getMethods().stream()
                            .anyMatch(method -> method.isAnnotatedWith(Benchmark.class)))
                .map(JavaClass::getSimpleName)
                .toList());
  }

  @ArchTest
  static final ArchRule ENGINE_AND_CLI_USE_NO_EXPERIMENTS_DATA =
      noClasses()
          .that()
          .resideInAnyPackage("..bench.cli", "..bench.run", "..bench.terminal", "..bench.doctor")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "io.rvi.bench.*[.$](Outage|Slow|Rate|Durability|Crash|Loss|Fault(?!Schedule))[A-Z].*");

  /**
   * Only {@code Rules} may interpret a plan's rules version, which decides how its results are
   * derived. {@code CellFilter} may also read the version, because it only copies it into another
   * plan.
   */
  @ArchTest
  static final ArchRule ONLY_RULES_INTERPRETS_THE_RULES_VERSION =
      noClasses()
          .that()
          .haveNameNotMatching(".*[.](Plan|Rules|CellFilter)")
          .should()
          .callMethod(Plan.class, "rules")
          .orShould()
          .callMethod(Rules.class, "version");

  /**
   * Checks that analysis code never starts a cluster. Analysis code shares its packages with trial
   * code, so the test follows class dependencies instead of checking packages.
   */
  @ArchTest
  static void analysisStartsNoCluster(JavaClasses all) {
    assertThat(
            usedByAnalysis(all).stream()
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .map(access -> access.getTargetOwner().getSimpleName() + "." + access.getName())
                .distinct())
        .contains("Lab.backend")
        .filteredOn(
            call ->
                call.matches(
                    "(Lab|Cluster|ZooKeeperEnsemble|Fleet|FaultRunner|RunningBaseline|OpenLoop|ClosedLoop)\\..*|.*Backend\\.(startNode|connect|launch)"))
        // These look up a backend, and remove private names from a text.
        .containsOnly("Lab.backend", "Lab.backends", "Fleet.redact");
  }

  /**
   * Returns the analysis classes, the classes that read bundles, and all their transitive
   * dependencies outside the lab module.
   */
  private static Set<JavaClass> usedByAnalysis(JavaClasses all) {
    Deque<JavaClass> open =
        all
            .that(
                resideInAnyPackage(ANALYSIS)
                    .or(resideInAnyPackage("..bench.(claims|review|predict|compare|export)"))
                    .or(
                        assignableTo(Analysis.class)
                            .and(DescribedPredicate.not(assignableTo(Experiment.class)))))
            .stream()
            .collect(Collectors.toCollection(ArrayDeque::new));
    Set<JavaClass> reached = new HashSet<>();
    while (!open.isEmpty()) {
      JavaClass type = open.pop();
      if (all.contain(type.getName()) && !Sources.module(type).equals("lab") && reached.add(type)) {
        type.getDirectDependenciesFromSelf()
            .forEach(use -> open.push(use.getTargetClass().getBaseComponentType()));
      }
    }
    return reached;
  }

  /**
   * Forbids the overloads that would run a trial without the run's remote hosts or simulated disk.
   */
  @ArchTest
  static final ArchRule THE_HARNESS_PASSES_ITS_TESTBED =
      noClasses()
          .that()
          .resideOutsideOfPackages("..bench.lab", "..bench.baseline")
          .should()
          .callMethod(Lab.class, "open", Path.class)
          .orShould()
          .callConstructor(
              RunningBaseline.class, BaselineSpec.class, List.class, RunningBaseline.Route.class);

  @ArchTest
  static final ArchRule EXPERIMENTS_ARE_INDEPENDENT =
      SlicesRuleDefinition.slices()
          .matching("..bench.experiment.(*)")
          .should()
          .notDependOnEachOther();

  @ArchTest
  static final ArchRule TRIALS_IGNORE_CONFIGURATION_AND_BUNDLES =
      noClasses()
          .that()
          .haveNameMatching(".*bench.(trial[.].*|experiment.[a-z]+.[A-Za-z]+(Run|Trial|Cluster))")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              ".*bench[.](config[.].*|bundle[.](Bundle|Manifest|Index).*|figure[.](CitedFigure|FigureId|ResultId|Validity))");

  @ArchTest
  static final ArchRule DOCUMENTS_KNOW_NO_RUN =
      noClasses()
          .that()
          .resideInAnyPackage("..bench.render")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              ".*bench[.]((plan|finding|upgrade|analysis|verify)[.]|bundle[.](?!Csv|FigureFiles)).*");

  @ArchTest
  static final ArchRule ONLY_THE_RENDERER_WRITES_HTML =
      noClasses()
          .that()
          .resideOutsideOfPackage("..bench.render")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("org.jsoup..");

  @ArchTest
  static final ArchRule RUN_DATA_RUNS_AND_ANALYSES_NOTHING =
      noClasses()
          .that()
          .resideInAnyPackage("..bench.plan", "..bench.finding")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "java.util.concurrent.*|.*[.](Files|Cluster|ReplicatedLog|RunningBaseline|Bootstrap|ZeroEvents|LoadFigures)");
}
