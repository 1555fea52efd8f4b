package io.rvi.bench.attach;

import io.rvi.bench.attach.UndoJournal.Kind;
import io.rvi.bench.attach.UndoJournal.Pending;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The clean-up that some runs' journals still list as pending: topics to delete, and heal commands
 * (the user's commands that undo a fault) that have not succeeded.
 */
record Leftovers(List<UndoJournal> journals, Consumer<String> out) implements AutoCloseable {
  /**
   * Returns the label that identifies a target in a journal, so that a user can find the target
   * again.
   */
  static String label(Site site) {
    return "target " + site.name() + " (" + site.target.file().toAbsolutePath().normalize() + ")";
  }

  private List<Pending> pending(Kind kind) throws IOException {
    List<Pending> all = new ArrayList<>();
    for (UndoJournal journal : journals) {
      all.addAll(journal.pending(kind));
    }
    return all;
  }

  /**
   * Returns the site (the connected target cluster) whose cluster id matches an entry's. If the
   * cluster reports no id, the target's label must match instead.
   */
  private static Optional<Site> siteOf(Pending pending, List<Site> sites) {
    UndoJournal.Entry entry = pending.entry();
    return sites.stream()
        .filter(site -> site.clusterId().equals(entry.cluster()))
        .filter(site -> !entry.cluster().isEmpty() || label(site).equals(entry.target()))
        // Prefer the entry's own target, because two targets on one cluster may have different
        // permissions.
        .reduce((first, other) -> label(other).equals(entry.target()) ? other : first);
  }

  /**
   * Prints each pending heal command. This works without a connection to the cluster, because the
   * fault may have made the cluster unreachable.
   */
  void nameHeals() throws IOException {
    for (Pending heal : pending(Kind.HEAL)) {
      out.accept(
          "warning: "
              + heal.entry().target()
              + " may still have a fault; its heal command has not succeeded: "
              + heal.entry().text());
      out.accept("  This warning ends when a run stops for it, or when you delete " + heal.file());
    }
  }

  /** Forgets the pending heals of a site's cluster, and returns whether it had any. */
  boolean forgetHeals(Site site) throws IOException {
    List<Pending> own =
        pending(Kind.HEAL).stream().filter(one -> siteOf(one, List.of(site)).isPresent()).toList();
    for (Pending heal : own) {
      heal.clear();
    }
    return !own.isEmpty();
  }

  /** The names of the topics that are left on these clusters. */
  List<String> topics(List<Site> sites) throws IOException {
    return pending(Kind.TOPIC).stream()
        .filter(topic -> siteOf(topic, sites).isPresent())
        .map(topic -> topic.entry().text())
        .toList();
  }

  /** Deletes the topics that are left on these clusters, and warns of each topic that remains. */
  void deleteTopics(List<Site> sites) throws IOException, InterruptedException {
    List<Site> usable = new ArrayList<>(sites);
    for (Pending topic : pending(Kind.TOPIC)) {
      Optional<Site> site = siteOf(topic, usable);
      String why = "";
      try {
        if (site.isPresent()) {
          site.get().cluster.delete(topic.entry().text());
          topic.clear();
          continue;
        }
      } catch (StartException e) {
        // Skip this site from now on, because each further deletion would wait for the same
        // timeout.
        usable.remove(site.orElseThrow());
        why = " (" + e.getMessage() + ")";
      }
      out.accept(
          "warning: topic "
              + topic.entry().text()
              + (" remains on " + topic.entry().target() + why)
              + "; the next attach to that cluster tries again, or delete it and "
              + topic.file());
    }
  }

  @Override
  public void close() throws IOException {
    for (UndoJournal journal : journals) {
      journal.close();
    }
  }
}
