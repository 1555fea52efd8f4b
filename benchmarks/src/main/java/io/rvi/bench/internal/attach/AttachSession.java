package io.rvi.bench.internal.attach;

import io.rvi.bench.analysis.internal.Layouts;
import io.rvi.bench.analysis.internal.engine.RunReport;
import io.rvi.bench.analysis.internal.engine.RunVerdict;
import io.rvi.bench.internal.attach.input.AttachConfig;
import io.rvi.bench.internal.attach.input.Target;
import io.rvi.bench.internal.experiments.attach.analysis.AttachPlan;
import io.rvi.bench.internal.trial.OpenResources;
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

/** One {@code rvi attach}, from its connections to its closed bundle. */
public final class AttachSession implements AutoCloseable {
  private static final int RUN_NAME_BYTES = 10;

  private final AttachConfig config;
  private final Path journals;
  private final Consumer<String> out;
  private final List<Site> sites = new ArrayList<>();
  private final OpenResources held = new OpenResources();
  private final Leftovers earlier;

  /** Not from the seed: two runs with equal settings must never share a topic. */
  private final String run = randomName();

  /**
   * How a run ended.
   *
   * @param failure what ended it early; null if nothing did
   * @param isUnhealed whether a cluster did not recover from its fault
   */
  public record Outcome(
      Path bundle,
      RunReport report,
      RunVerdict verdict,
      @Nullable String failure,
      boolean isUnhealed) {}

  /**
   * Names the heals that earlier runs have left pending.
   *
   * @param journals the directory in which runs keep what they must undo
   */
  public AttachSession(AttachConfig config, Path journals, Consumer<String> out)
      throws IOException {
    this.config = config;
    this.journals = journals;
    this.out = out;
    this.earlier = held.add(new Leftovers(Journal.abandoned(journals), out));
    earlier.nameHeals();
  }

  private static String randomName() {
    byte[] bytes = new byte[RUN_NAME_BYTES];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Connects to every target, and returns what the run would do. It writes nothing to them. */
  public List<String> propose(Attachable backend, List<Target> targets)
      throws StartException, IOException, InterruptedException {
    for (Target target : targets) {
      Site site = held.add(Site.connect(backend, target, config, run));
      sites.add(site);
      List<String> ignored = site.cluster.ignoredSettings();
      if (!ignored.isEmpty()) {
        out.accept("note: " + target.file() + ": rvi does not use " + String.join(", ", ignored));
      }
    }
    return new Proposal(config, sites, earlier.topics(sites)).lines();
  }

  /**
   * Does what was proposed. Whatever ends it, it deletes its topics or names them.
   *
   * @param steps told what the run does from now on
   */
  public Outcome run(String version, Consumer<String> steps)
      throws StartException, IOException, InterruptedException {
    earlier.deleteTopics(sites);
    reserveFaults();
    earlier.close();
    Journal journal = Journal.create(journals, run);
    try (Leftovers own = new Leftovers(List.of(journal), out)) {
      try {
        return measure(journal, version, steps);
      } finally {
        // A pending interrupt would end the clean-up before it began.
        var unused = Thread.interrupted();
        own.nameHeals();
        own.deleteTopics(sites);
      }
    }
  }

  /** A second fault on top of an earlier or a concurrent one could stop a cluster. */
  private void reserveFaults() throws StartException, IOException {
    Set<String> reserved = new HashSet<>();
    for (Site site : sites.stream().filter(one -> config.faultTrials(one.target) > 0).toList()) {
      if (reserved.add(site.clusterId())) {
        var unused =
            held.add(
                Journal.reserveFaults(journals, site.clusterId())
                    .orElseThrow(
                        () -> refusal(site, "is failed by another run; wait for its end")));
      }
      // Under --yes, nobody may have read the warning.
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

  private Outcome measure(Journal journal, String version, Consumer<String> steps)
      throws StartException, IOException, InterruptedException {
    List<AttachPlan.Target> targets = new ArrayList<>();
    for (Site site : sites) {
      targets.add(Facts.of(site, probe(site, journal)));
    }
    AttachBundle bundle = new AttachBundle(config, targets, version);
    try {
      Measuring measuring = new Measuring(config, sites, journal, bundle, steps, out);
      String failure = null;
      try {
        measuring.run();
      } catch (StartException e) {
        failure = e.getMessage();
      }
      AttachBundle.Closed closed = bundle.close(sites, out);
      return new Outcome(
          bundle.directory(), closed.report(), closed.verdict(), failure, measuring.isUnhealed());
    } finally {
      var unused = Thread.interrupted();
      bundle.abandon();
    }
  }

  /** Tries every permission on a first topic, so that none turns out to be missing after a load. */
  private static ExistingCluster.Guarantees probe(Site site, Journal journal)
      throws StartException, IOException, InterruptedException {
    try (LoadedTopic topic = LoadedTopic.create(site, journal)) {
      try {
        ExistingCluster.Guarantees guarantees = site.cluster.guarantees(topic.name);
        if (topic.scan().size() < Layouts.of(site.config.shape()).partitions()) {
          throw new StartException(
              StartException.Kind.SERVICE,
              "some partitions cannot be written or read; check that this machine can reach every"
                  + " broker's advertised address",
              null);
        }
        topic.delete();
        return guarantees;
      } catch (StartException e) {
        throw site.failed(e);
      }
    }
  }

  @Override
  public void close() {
    held.close();
  }
}
