package io.rvi.bench.model;

import java.util.Arrays;

/** Models waits for followers with different response times (a Poisson binomial distribution). */
public final class Followers {
  private Followers() {}

  /**
   * Returns the probability that at least k followers have responded by some time.
   *
   * @param answered each follower's probability of having responded by then, 0 to 1
   * @param k 0 to the number of followers
   */
  public static double atLeast(double[] answered, int k) {
    double[] exactly = new double[answered.length + 1];
    exactly[0] = 1;
    for (int i = 0; i < answered.length; i++) {
      for (int j = i + 1; j >= 1; j--) {
        exactly[j] = exactly[j] * (1 - answered[i]) + exactly[j - 1] * answered[i];
      }
      exactly[0] *= 1 - answered[i];
    }
    return Arrays.stream(exactly).skip(k).sum();
  }

  /**
   * Returns the time that polling adds to the mean wait for the k fastest followers, when each
   * follower polls at the same interval with an independent phase.
   *
   * @param k 1 to {@code followers}
   * @param followers 1 or more
   */
  public static double pollMean(double interval, int k, int followers) {
    return interval * k / (followers + 1);
  }
}
