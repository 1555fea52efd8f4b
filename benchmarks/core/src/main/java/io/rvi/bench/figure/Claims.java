package io.rvi.bench.figure;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The verdicts of a run on claims C01 to C40. {@code benchmarks/experiments/README.md} lists the
 * claims, and the package {@code claims} describes the rules.
 *
 * @param claims ordered by id
 */
public record Claims(List<Claim> claims) {
  public Claims {
    claims = List.copyOf(claims);
  }

  /** The verdict on a claim. */
  public enum Status {
    /** The data agree with the claim, and the sample is large enough. */
    CONFIRMED,
    /** The data contradict the claim. */
    REFUTED,
    /** The data neither confirm nor refute the claim. */
    INCONCLUSIVE,
    /** The run has no data on the claim. */
    NOT_RUN;

    /** The status in words, such as {@code not run}. */
    public String words() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * One claim.
   *
   * @param id such as C01
   * @param seen the observation with its numbers; if the claim was not tested, why not or how to
   *     test it
   * @param trials the number of trials behind the observation
   * @param data the derived files that hold the data
   * @param direction whether a predicted effect exists; null if the claim has a single verdict
   * @param size whether the effect is as large as predicted; null if the claim has a single verdict
   */
  public record Claim(
      String id,
      String claim,
      Status status,
      String expected,
      String seen,
      int trials,
      List<String> data,
      @Nullable Part direction,
      @Nullable Part size) {
    public Claim {
      data = List.copyOf(data);
    }

    /** A claim with a single verdict. */
    public Claim(
        String id,
        String claim,
        Status status,
        String expected,
        String seen,
        int trials,
        List<String> data) {
      this(id, claim, status, expected, seen, trials, data, null, null);
    }

    /**
     * The verdict in words, such as {@code confirmed} or {@code direction confirmed, size refuted}.
     */
    public String verdict() {
      return direction == null || size == null || direction.status == size.status
          ? status.words()
          : "direction " + direction.status.words() + ", size " + size.status.words();
    }
  }

  /**
   * The verdict on either the direction or the size of an effect, with the criterion that was
   * applied.
   */
  public record Part(Status status, String expected) {}
}
