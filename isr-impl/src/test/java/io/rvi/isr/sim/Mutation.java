package io.rvi.isr.sim;

import java.util.List;

/**
 * Small source edits that remove one rule of the protocol.
 *
 * @param id the mutation's name in {@code Mutations}, such as M1
 * @param foundBy the fastest {@link MutantProbe} query that detects the mutation
 * @param rule a description of the changed behavior
 */
record Mutation(String id, String foundBy, String rule, List<Edit> edits) {
  /**
   * An edit of one file.
   *
   * @param file the path below the module's root package, such as {@code
   *     protocol/replica/LeaderState.java}
   * @param find the text to replace, which must occur exactly once
   * @param replace the replacement text
   */
  record Edit(String file, String find, String replace) {}

  static Mutation of(String id, String foundBy, String rule, Edit... edits) {
    return new Mutation(id, foundBy, rule, List.of(edits));
  }

  static Edit edit(String file, String find, String replace) {
    return new Edit(file, find, replace);
  }

  @Override
  public String toString() {
    return id + " " + rule;
  }
}
