package io.rvi.bench.experiment;

import io.rvi.bench.internal.analysis.RunData;
import io.rvi.bench.internal.engine.ClaimJudge;
import java.util.List;
import java.util.Locale;

/**
 * What a run says of the claims that people make about the two ways to replicate: a row for each of
 * C01 to C40, with no better a verdict than its trials carry.
 *
 * <ul>
 *   <li>What <em>always or never</em> happens is refuted by one trial that contradicts it. It is
 *       confirmed by 30 trials of each protocol that it is about, of any cells, that could have
 *       contradicted it and did not: they exclude, at 95 % confidence, that more than 9.5 % do.
 *       Fewer are inconclusive, and say what they exclude. Trials that could not have contradicted
 *       it do not count.
 *   <li>What <em>can</em> happen is confirmed by a trial in which it did. Trials without it are
 *       inconclusive, however many there are, unless theory says that it has to happen each time.
 *   <li>How <em>long</em> something takes is decided where all repetitions, or their 95 % interval
 *       where there are enough for one, lie on one side of the bound that is stated.
 *   <li>Where trials come near a claim and do not test it, it is inconclusive, and says what they
 *       lack.
 * </ul>
 *
 * @param claims all of them, by id
 */
public record Claims(List<Claim> claims) {
  /** Copies the list. */
  public Claims {
    claims = List.copyOf(claims);
  }

  /** What became of a claim. */
  public enum Status {
    /** The data agree, and there are as many of them as the claim takes. */
    CONFIRMED,
    /** The data contradict it. */
    REFUTED,
    /** There are data, and they decide nothing. */
    INCONCLUSIVE,
    /** The run has no data on it. */
    NOT_RUN;

    /** Such as {@code not run}. */
    public String words() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * One claim.
   *
   * @param id as in C01
   * @param claim in words
   * @param status what became of it
   * @param expected what theory says should be seen
   * @param seen what was seen, with its numbers; where it was not run, why, or what would run it
   * @param trials how many trials that rests on
   * @param data the derived files that hold them
   */
  public record Claim(
      String id,
      String claim,
      Status status,
      String expected,
      String seen,
      int trials,
      List<String> data) {
    /** Copies the list. */
    public Claim {
      data = List.copyOf(data);
    }
  }

  /** Judges the claims of a run. */
  public static Claims of(Plan plan, Findings findings) {
    return ClaimJudge.of(new RunData(plan, findings, null));
  }
}
