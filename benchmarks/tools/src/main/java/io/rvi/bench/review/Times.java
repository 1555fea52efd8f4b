package io.rvi.bench.review;

import io.rvi.bench.render.Sentence;
import io.rvi.bench.review.Limit.Verdict;
import java.util.stream.Stream;

/**
 * What a review says about the times of one cluster.
 *
 * @param opening the sentence that names the cluster and quotes the most similar measurement
 */
record Times(Sentence opening, Limit p99, Limit stall) {
  Stream<Verdict> verdicts(Requirements wanted) {
    return Stream.concat(p99.at(wanted.p99Ms()).stream(), stall.at(wanted.stallMs()).stream());
  }

  Sentence line(Requirements wanted) {
    Sentence line = new Sentence().append(opening);
    verdicts(wanted).forEach(one -> line.append(one.reason().between(" ", "")));
    return line;
  }
}
