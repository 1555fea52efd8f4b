package io.rvi.bench.internal.documents;

import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/**
 * Provides the phrase that describes each setting in a report, and the experiments that the setting
 * affects. The experiments module provides the implementation. A key without a phrase is stated as
 * {@code key=value}.
 */
public interface Phrasebook {
  /** The condition under which a report states a setting. */
  enum When {
    /**
     * The setting is always stated, because the experiment's figures are meaningless without it.
     */
    ALWAYS,
    /** The setting is stated if a preset or the user set it. */
    SET,
    /**
     * The setting is stated only if the user set it. Such a setting is part of the measurement
     * method, so every preset has a value for it.
     */
    SET_BY_USER
  }

  /**
   * The words for a setting.
   *
   * @param words the phrase, with {@code #} in place of the value. A part in square brackets is
   *     stated only if the run also had an experiment that the setting does not affect
   * @param neutral a value that changes nothing, and is therefore not stated; may be empty
   * @param experiments the experiments whose figures the setting can affect; empty for all
   */
  record Phrase(When when, String words, String neutral, List<String> experiments) {}

  /** The phrases by key, in the order in which they are stated. */
  Map<String, Phrase> phrases();

  /** The experiments that warm up and measure a steady load. */
  List<String> withLoads();

  /** Loads the implementation that is listed in {@code META-INF/services}. */
  static Phrasebook registered() {
    return ServiceLoader.load(Phrasebook.class, Phrasebook.class.getClassLoader())
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException("reports need benchmarks-experiments on the class path"));
  }
}
