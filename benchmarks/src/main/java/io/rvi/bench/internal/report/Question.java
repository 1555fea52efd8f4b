package io.rvi.bench.internal.report;

import io.rvi.bench.internal.document.Sentence;
import java.util.List;

/** A question of a design review. The report lists them by number. */
public record Question(int number, String text) {
  public static final Question REPLICAS = new Question(1, "How many replicas for f failures?");
  public static final Question APPEND = new Question(2, "How long does an append take at a rate?");
  public static final Question FOLLOWER = new Question(3, "And with a slow or dead follower?");
  public static final Question STOP = new Question(4, "How long do writes stop?");
  public static final Question LOSS = new Question(5, "What can be lost?");
  public static final Question COST = new Question(6, "What does it cost?");
  public static final Question TWO_NODES = new Question(7, "We have two nodes. Possible?");
  public static final Question DEPENDENCY = new Question(8, "What else must be up?");
  public static final Question CAUSE =
      new Question(9, "Is it the protocol, or the implementation?");
  static final Question CITATION = new Question(10, "Can I repeat and cite this?");

  /** One experiment's part of an answer. */
  public record Answer(Question question, Sentence text, String experiment, List<String> links) {}

  /** An answer with links to sections. If it is empty, the report names the experiment to run. */
  public Answer answer(Sentence words, String experiment, String... links) {
    return new Answer(this, words, experiment, List.of(links));
  }
}
