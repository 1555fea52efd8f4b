package io.rvi.bench.attach;

import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.trial.OpenResources;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs the measurements in order: latency, the rate sweep and the faults. A watch, which observes
 * the clusters during the user's own maintenance, replaces all three.
 */
record Measuring(
    AttachConfig config,
    List<Site> sites,
    UndoJournal journal,
    RawPlace raw,
    Consumer<String> steps,
    Consumer<String> timeline,
    Consumer<String> warnings) {
  /** A task that runs on a list of fresh topics, one for each site (target cluster). */
  private interface Work {
    void run(List<LoadedTopic> topics) throws StartException, IOException, InterruptedException;
  }

  /**
   * Runs all steps and stores their results in the sites. Ends early with an exception if a cluster
   * fails.
   */
  void run() throws StartException, IOException, InterruptedException {
    RatePlan sweep = config.sweep();
    if (config.watch() != null) {
      onFreshTopics(sites, this::watch);
      return;
    }
    SteadyLoads loads = new SteadyLoads(config, raw);
    for (int i = 1; i <= config.repetitions() && !unthrottled().isEmpty(); i++) {
      steps.accept("measuring latency, repetition " + i + " of " + config.repetitions());
      checked(loads::measureLatency);
    }
    if (sweep != null && !unthrottled().isEmpty()) {
      steps.accept("sweeping the rates");
      checked(topics -> loads.sweep(topics, sweep));
    }
    for (Site site : unthrottled()) {
      int trials = config.faultTrials(site.target);
      for (int i = 1; i <= trials && !isUnhealed(); i++) {
        steps.accept("running the fault of " + site.name() + ", trial " + i + " of " + trials);
        onFreshTopics(List.of(site), topics -> inject(topics.get(0)));
      }
    }
  }

  private List<Site> unthrottled() {
    return sites.stream().filter(site -> !site.isThrottled).toList();
  }

  /**
   * Whether any target has failed to recover. If so, no further faults are injected into any
   * target, because targets may share machines.
   */
  boolean isUnhealed() {
    return sites.stream()
        .flatMap(site -> site.disturbances.stream())
        .anyMatch(Disturbance::endedDegraded);
  }

  private void checked(Work work) throws StartException, IOException, InterruptedException {
    onFreshTopics(
        unthrottled(),
        topics -> {
          for (LoadedTopic topic : topics) {
            noteIdleBrokers(topic);
          }
          try {
            work.run(topics);
          } catch (StartException e) {
            readBack(topics);
            throw e;
          }
          readBack(topics);
        });
  }

  private void noteIdleBrokers(LoadedTopic topic) throws InterruptedException {
    Site site = topic.site;
    try {
      List<Integer> idle = PlacementWatch.idle(site, site.cluster.placement(topic.name));
      if (site.idle.addAll(idle)) {
        warnings.accept(
            "warning: the load has no partition led by "
                + TimelineEntry.brokers(idle, " of " + site.name())
                + "; raise partitions to measure the whole cluster");
      }
    } catch (StartException e) {
      // Only warn, because this request has a short timeout and the load does not depend on it.
      warnings.accept("warning: " + site.name() + " did not report its leaders: " + e.getMessage());
    }
  }

  private static void readBack(List<LoadedTopic> topics) throws InterruptedException {
    for (LoadedTopic topic : topics) {
      var unused = topic.readBack();
    }
  }

  private void onFreshTopics(List<Site> some, Work work)
      throws StartException, IOException, InterruptedException {
    OpenResources held = new OpenResources();
    try {
      List<LoadedTopic> topics = new ArrayList<>();
      for (Site site : some) {
        topics.add(held.add(LoadedTopic.create(site, journal)));
      }
      work.run(topics);
      // Report losses now, because the run may fail before it writes the bundle.
      for (Site site : some) {
        long lost = site.records.get(site.records.size() - 1).lost();
        if (lost > 0) {
          warnings.accept("warning: " + site.name() + " lost " + lost + " acknowledged records");
        }
      }
    } finally {
      held.close();
    }
  }

  private void inject(LoadedTopic topic) throws StartException, IOException, InterruptedException {
    Target.Commands commands = Objects.requireNonNull(topic.site.target.commands());
    try (WatchedLoad load = new WatchedLoad(topic, timeline)) {
      requireControl(load, topic, "the fault was not run");
      Disturbance.Commands outcome;
      try {
        outcome = load.inject(commands, journal, steps);
      } catch (InterruptedException e) {
        // Warn here, because the final clean-up warns only of a heal command that has not
        // succeeded, and a broker may still be down after one that has.
        warnings.accept(
            "warning: rvi did not see "
                + topic.site.name()
                + " recover from its fault; check it now");
        throw e;
      }
      load.finish(outcome, raw);
    }
  }

  private static void requireControl(WatchedLoad load, LoadedTopic topic, String consequence)
      throws StartException, InterruptedException {
    Optional<String> why = load.awaitControl();
    if (why.isPresent()) {
      readBack(List.of(topic));
      throw topic.site.failed(
          new StartException(
              StartException.Kind.SERVICE, consequence + ", because " + why.get(), null));
    }
  }

  private void watch(List<LoadedTopic> topics)
      throws StartException, IOException, InterruptedException {
    OpenResources held = new OpenResources();
    try {
      steps.accept("measuring the undisturbed load; do not start your maintenance yet");
      List<WatchedLoad> loads = new ArrayList<>();
      for (LoadedTopic topic : topics) {
        loads.add(held.add(new WatchedLoad(topic, timeline)));
      }
      for (int i = 0; i < loads.size(); i++) {
        requireControl(loads.get(i), topics.get(i), "the watch did not begin");
        String missed =
            TimelineEntry.brokers(loads.get(i).unwatched(), " of " + topics.get(i).site.name());
        if (!missed.isEmpty()) {
          warnings.accept(
              "warning: the watch has no partition led by "
                  + missed
                  + "; start any that is down, or raise partitions");
        }
      }
      steps.accept("watching; start your maintenance now, and press Ctrl-C to end the watch early");
      observe(loads, topics);
      loads.forEach(WatchedLoad::stop);
      steps.accept("waiting for all brokers and replicas, and reading the records back");
      for (WatchedLoad load : loads) {
        load.awaitEndOfMaintenance();
        load.finish(null, raw);
      }
    } finally {
      held.close();
    }
  }

  private void observe(List<WatchedLoad> loads, List<LoadedTopic> topics) {
    Set<LoadedTopic> throttled = new HashSet<>();
    try {
      while (loads.stream().anyMatch(WatchedLoad::isRunning)) {
        for (WatchedLoad load : loads) {
          load.look();
        }
        topics.stream()
            .filter(topic -> topic.isThrottled() && throttled.add(topic))
            .forEach(
                topic ->
                    warnings.accept("warning: a quota ended the watch of " + topic.site.name()));
        WatchedLoad.pause();
      }
    } catch (InterruptedException ctrlC) {
      // The length of a maintenance is not known in advance, so Ctrl-C is a normal way to end a
      // watch.
    }
  }
}
