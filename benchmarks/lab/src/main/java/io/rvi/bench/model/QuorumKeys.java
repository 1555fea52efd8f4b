package io.rvi.bench.model;

import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The scenario file keys that configure flexible quorums and witnesses. */
public final class QuorumKeys {
  private static final String AUTO = "auto";
  private static final String MAJORITY = "majority";

  public static final Setting<String> WRITE =
      size("writeQuorum", "Acknowledgements that commit a record, the leader's included.");
  public static final Setting<String> ELECTION =
      size("electionQuorum", "Votes that elect a leader, its own included.");
  public static final Setting<Integer> WITNESSES =
      new Setting<>(
          "witnesses",
          SettingType.INT,
          "0",
          "How many of the replicas vote but cannot lead and keep no full copy.",
          count -> count < 0 ? "must be 0 or more" : "");

  private QuorumKeys() {}

  /**
   * Returns the quorums for a replica count, or empty if all three keys have their default values.
   * A quorum size of {@code auto} means the smallest quorum that always intersects the other
   * quorum. If both sizes are {@code auto}, both quorums are majorities.
   *
   * @param texts the configured values, by key
   * @throws SettingException if no safe protocol has these sizes
   */
  public static Optional<Quorums> resolve(Map<String, String> texts, int replicas) {
    Optional<Integer> write = size(WRITE, texts, replicas);
    Optional<Integer> election = size(ELECTION, texts, replicas);
    int witnesses = value(WITNESSES, texts);
    if (write.isEmpty() && election.isEmpty() && witnesses == 0) {
      return Optional.empty();
    }
    if (witnesses >= replicas) {
      throw new SettingException(
          WITNESSES.key(),
          witnesses
              + " leaves no full replica at replicas "
              + replicas
              + ", which includes the witnesses; lower it or drop that count");
    }
    int acks = write.orElse(election.map(size -> replicas + 1 - size).orElse(replicas / 2 + 1));
    int votes = election.orElse(write.isPresent() ? replicas + 1 - acks : acks);
    if (acks + votes <= replicas) {
      throw new SettingException(
          ELECTION.key(),
          String.format(
              Locale.ROOT,
              "%d and writeQuorum %d need not intersect at replicas %d, so a new leader could miss"
                  + " committed records; raise their sum to at least %d, or set one to auto",
              votes,
              acks,
              replicas,
              replicas + 1));
    }
    return Optional.of(new Quorums(replicas, witnesses, acks, votes));
  }

  private static Setting<String> size(String key, String meaning) {
    return new Setting<>(
        key,
        SettingType.NAME,
        AUTO,
        meaning,
        text -> text.matches("[1-9]|majority|auto") ? "" : "must be 1 to 9, majority or auto");
  }

  private static Optional<Integer> size(
      Setting<String> key, Map<String, String> texts, int replicas) {
    String text = value(key, texts);
    if (text.equals(AUTO)) {
      return Optional.empty();
    }
    int size = text.equals(MAJORITY) ? replicas / 2 + 1 : Integer.parseInt(text);
    if (size > replicas) {
      throw new SettingException(
          key.key(), size + " exceeds replicas " + replicas + "; lower it or drop that count");
    }
    return Optional.of(size);
  }

  private static <T> T value(Setting<T> key, Map<String, String> texts) {
    return key.parse(texts.getOrDefault(key.key(), key.defaultText()));
  }
}
