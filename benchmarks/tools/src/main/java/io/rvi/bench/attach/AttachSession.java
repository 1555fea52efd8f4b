package io.rvi.bench.attach;

import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.run.BundleSession;
import io.rvi.bench.trial.OpenResources;
import io.rvi.bench.verify.RunVerdict;
import io.rvi.spi.StartException;
import io.rvi.spi.attach.Attachable;
import io.rvi.spi.attach.ExistingCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One invocation of {@code rvi attach}, from connecting to the clusters to closing the bundle. */
public final class AttachSession implements AutoCloseable {
  private static final int RUN_NAME_BYTES = 10;

  private final AttachConfig config;
  private final Path journals;
  private final Consumer<String> out;
  private final List<Site> sites = new ArrayList<>();
  private final OpenResources held = new OpenResources();
  private final Leftovers earlier;

  /**
   * The run's random name, which is part of its topic names. It is not derived from the seed,
   * because two runs with equal settings must never share a topic.
   */
  private final String run = randomName();

  /**
   * How a run ended.
   *
   * @param failure why the run ended early, or null if it did not
   * @param isUnhealed whether a cluster did not recover from its fault or maintenance
   */
  public record Outcome(
      Path bundle,
      RunReport report,
      RunVerdict verdict,
      @Nullable String failure,
      boolean isUnhealed) {}

  /**
   * Creates a session, and prints any heal commands that earlier runs have left pending. A heal
   * command is the user's shell command that undoes a fault.
   *
   * @param journals the directory in which runs record the actions that they must undo
   */
  public AttachSession(AttachConfig config, Path journals, Consumer<String> out)
      throws IOException {
    this.config = config;
    this.journals = journals;
    this.out = out;
    this.earlier = held.add(new Leftovers(UndoJournal.abandoned(journals), out));
    earlier.nameHeals();
  }

  private static String randomName() {
    byte[] bytes = new byte[RUN_NAME_BYTES];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /**
   * Connects to every target, and returns what the run would do. Nothing is written to the targets.
   */
  public List<String> propose(Attachable backend, List<Target> targets)
      throws StartException, IOException, InterruptedException {
    for (Target target : targets) {
      Site site = held.add(Site.connect(backend, target, config, run));
      sites.add(site);
      config.cover(site.cluster.description().brokers());
      noteUnusedSettings(site);
    }
    for (Site site : sites) {
      if (config.watch() != null || config.faultTrials(site.target) > 0) {
        checkHealth(site);
      }
      site.check();
    }
    return new Proposal(config, sites, earlier.topics(sites)).lines();
  }

  /**
   * Reads the cluster's health. A run with faults is refused unless the cluster is known to be
   * healthy. A watch ({@code --watch}) may start on an unhealthy cluster, because it only observes
   * the user's own maintenance and does no harm.
   */
  private void checkHealth(Site site) throws StartException, InterruptedException {
    try {
      site.earlier = site.cluster.health();
    } catch (StartException e) {
      String why = "did not report its health: " + e.getMessage();
      if (config.watch() == null) {
        throw refusal(site, why);
      }
      out.accept("note: " + site.name() + " " + why);
    }
    String damage = Site.words(site.earlier);
    if (config.watch() == null && !damage.isEmpty()) {
      String remedy = "repair it, unregister any retired broker, or set outageTrials=0";
      throw refusal(site, "is not healthy: " + damage + "; " + remedy);
    }
  }

  private void noteUnusedSettings(Site site) {
    String note = "note: " + site.target.file() + ": ";
    List<String> ignored = site.cluster.ignoredSettings();
    if (!ignored.isEmpty()) {
      out.accept(note + "rvi does not use " + String.join(", ", ignored));
    }
    Set<String> unknown = site.cluster.unknownSettings();
    if (!unknown.isEmpty()) {
      out.accept(
          note
              + "Kafka's Java clients do not define the "
              + (unknown.size() == 1 ? "key on line " : "keys on lines ")
              + Sentence.names(
                  unknown.stream()
                      .mapToInt(site.target.lineOf())
                      .sorted()
                      .mapToObj(String::valueOf))
              + ", which only a plug-in could use");
    }
  }

  /**
   * Carries out the proposed run. However the run ends, its topics are either deleted or reported
   * as left over.
   *
   * @param steps receives a message when each step begins
   * @param timeline receives the events during a fault or a watch
   */
  public Outcome run(String version, Consumer<String> steps, Consumer<String> timeline)
      throws StartException, IOException, InterruptedException {
    earlier.deleteTopics(sites);
    if (!earlier.topics(sites).isEmpty()) {
      throw new StartException(
          StartException.Kind.SERVICE,
          "no topic was created, because an earlier one cannot be deleted; see the warning above",
          null);
    }
    reserveFaults();
    earlier.close();
    UndoJournal journal = UndoJournal.create(journals, run);
    try (Leftovers own = new Leftovers(List.of(journal), out)) {
      try {
        return measure(journal, version, steps, timeline);
      } finally {
        // Clear any pending interrupt, which would otherwise abort the clean-up.
        var unused = Thread.interrupted();
        own.nameHeals();
        own.deleteTopics(sites);
      }
    }
  }

  /**
   * Reserves the right to inject faults into each cluster. This prevents a new fault from
   * overlapping an unhealed or concurrent fault, which could stop the cluster.
   */
  private void reserveFaults() throws StartException, IOException {
    Set<String> reserved = new HashSet<>();
    for (Site site : sites.stream().filter(one -> config.faultTrials(one.target) > 0).toList()) {
      if (reserved.add(site.clusterId())) {
        var unused =
            held.add(
                UndoJournal.reserveFaults(journals, site.clusterId())
                    .orElseThrow(
                        () -> refusal(site, "is failed by another run; wait for its end")));
      }
      // If an earlier run left a heal pending, refuse this run but not the next one. A warning is
      // not enough, because a user who passes --yes may not see it.
      if (earlier.forgetHeals(site)) {
        throw refusal(site, "had a pending heal; check the cluster, and start again");
      }
    }
  }

  private static StartException refusal(Site site, String why) {
    return new StartException(
        StartException.Kind.SERVICE,
        "no fault was run: " + Leftovers.label(site) + " " + why,
        null);
  }

  private Outcome measure(
      UndoJournal journal, String version, Consumer<String> steps, Consumer<String> timeline)
      throws StartException, IOException, InterruptedException {
    List<AttachPlan.Target> targets = new ArrayList<>();
    for (Site site : sites) {
      steps.accept(
          "checking "
              + site.name()
              + (config.faultTrials(site.target) > 0 ? " and its heal command" : ""));
      targets.add(Facts.of(site, probe(site, journal)));
    }
    AttachBundle bundle = new AttachBundle(config, targets, version);
    try {
      Measuring measuring = new Measuring(config, sites, journal, bundle, steps, timeline, out);
      String failure = null;
      try {
        measuring.run();
      } catch (StartException e) {
        failure = e.getMessage();
      }
      BundleSession.Closed closed = bundle.close(sites, out);
      return new Outcome(
          bundle.directory(), closed.report(), closed.verdict(), failure, measuring.isUnhealed());
    } finally {
      var unused = Thread.interrupted();
      bundle.abandon();
    }
  }

  /**
   * Tests every required permission on a first topic, so that a missing one is found before any
   * load runs. Returns the guarantees that the cluster reports for that topic.
   */
  private static ExistingCluster.Guarantees probe(Site site, UndoJournal journal)
      throws StartException, IOException, InterruptedException {
    try (LoadedTopic topic = LoadedTopic.create(site, journal)) {
      int leader = new PlacementWatch(topic).leader();
      try {
        ExistingCluster.Guarantees guarantees = site.cluster.guarantees(topic.name);
        topic.checkAccess();
        topic.delete();
        tryHeal(site, leader);
        return guarantees;
      } catch (StartException e) {
        throw site.failed(e);
      }
    }
  }

  /**
   * Runs the heal command once on the healthy cluster, so that a broken command is found before any
   * fault is injected.
   */
  private static void tryHeal(Site site, int leader) throws StartException, IOException {
    Target.Commands commands = site.target.commands();
    if (commands != null && site.config.faultTrials(site.target) > 0) {
      int exitCode = new UserCommand(commands.heal(), commands.directory(), leader).finish();
      if (exitCode != 0) {
        throw new StartException(
            StartException.Kind.SERVICE,
            "no fault was run, because heal exited with "
                + exitCode
                + "; it must be executable, and succeed on a healthy cluster too",
            null);
      }
    }
  }

  @Override
  public void close() {
    held.close();
  }
}
