package io.rvi.bench.link;

/**
 * The delay and bandwidth of one direction of a link.
 *
 * @param delay the one-way delay
 * @param bytesPerSecond the bandwidth that all connections share in this direction; 0 is unlimited
 */
public record LinkShape(Delay delay, long bytesPerSecond) {
  /** Forwards bytes immediately, with no delay or bandwidth limit. */
  public static final LinkShape PLAIN = new LinkShape(Delay.NONE, 0);

  public LinkShape {
    if (bytesPerSecond < 0) {
      throw new IllegalArgumentException("a bandwidth is 0 or more, not " + bytesPerSecond);
    }
  }

  /** Returns a shape with a one-way delay and no bandwidth limit. */
  public static LinkShape delayed(Delay delay) {
    return new LinkShape(delay, 0);
  }

  /** Whether bytes are forwarded immediately. */
  boolean isPlain() {
    return bytesPerSecond == 0 && delay.equals(Delay.NONE);
  }
}
