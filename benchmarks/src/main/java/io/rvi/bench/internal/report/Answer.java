package io.rvi.bench.internal.report;

import io.rvi.bench.internal.document.Sentence;
import java.util.List;

/**
 * An answer, or one experiment's part of it.
 *
 * @param text empty if the run lacks the data
 * @param experiment what to run in that case
 * @param links ids of the sections and charts that say more
 */
public record Answer(Question question, Sentence text, String experiment, List<String> links) {}
