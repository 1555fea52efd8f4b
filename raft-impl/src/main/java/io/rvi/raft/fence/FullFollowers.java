package io.rvi.raft.fence;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;

/**
 * Finds the groups that are <i>stopped</i>: a majority responds to the leader, but only if
 * followers with full heaps are counted. Ratis knows no such state, so its leader would go on
 * logging records that it cannot commit.
 *
 * <p>A full follower says so in every reply, also to a heartbeat. Nothing is remembered beyond the
 * latest reply, so a group goes on as soon as a majority has room.
 */
public final class FullFollowers {
  /** The field that this class adds to Ratis's reply. Ratis numbers its own fields from 1. */
  private static final int LACK_OF_ROOM_FIELD = 1_000;

  /**
   * How many election timeouts a follower or a commit may be late before clients get an error. A
   * shorter delay is no worse than a change of leader, which they sit out too.
   */
  private static final int PATIENCE_TIMEOUTS = 2;

  private FullFollowers() {}

  /**
   * What a leader knows of one follower.
   *
   * @param lackOfRoom the cause and remedy in its latest reply, or empty if it had room
   * @param silentNanos the time since that reply, or since the start of the term
   */
  public record Follower(
      RaftServer.Division leader, RaftPeerId id, Optional<String> lackOfRoom, long silentNanos) {
    private boolean isSilent() {
      return isOverdue(leader, silentNanos);
    }

    private boolean isFull() {
      return lackOfRoom.isPresent() && !isSilent() && leader.getRaftConf().getPeer(id) != null;
    }
  }

  static AppendEntriesReplyProto withLackOfRoom(AppendEntriesReplyProto reply, String why) {
    UnknownFieldSet.Field field =
        UnknownFieldSet.Field.newBuilder().addLengthDelimited(ByteString.copyFromUtf8(why)).build();
    return reply.toBuilder()
        .setUnknownFields(UnknownFieldSet.newBuilder().addField(LACK_OF_ROOM_FIELD, field).build())
        .build();
  }

  /** Returns why the sender of a reply has no room for more records, or empty if it has room. */
  public static Optional<String> lackOfRoom(AppendEntriesReplyProto reply) {
    List<ByteString> values =
        reply.getUnknownFields().getField(LACK_OF_ROOM_FIELD).getLengthDelimitedList();
    return values.isEmpty() ? Optional.empty() : Optional.of(values.get(0).toStringUtf8());
  }

  /** Whether a leader has waited long enough for a follower's reply or for a commit. */
  public static boolean isOverdue(RaftServer.Division leader, long waitedNanos) {
    long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(leader.properties().maxRpcTimeoutMs());
    return waitedNanos > PATIENCE_TIMEOUTS * timeoutNanos;
  }

  /** Returns the leaders of the stopped groups, each with the error message for its clients. */
  public static Map<RaftServer.Division, String> stopped(Stream<Follower> followers) {
    Map<RaftServer.Division, String> stopped = new HashMap<>();
    followers
        .collect(groupingBy(Follower::leader))
        .forEach((leader, own) -> refusal(leader, own).ifPresent(why -> stopped.put(leader, why)));
    return stopped;
  }

  private static Optional<String> refusal(RaftServer.Division leader, List<Follower> followers) {
    if (hasMajorityWithout(leader, followers, one -> one.isFull() || one.isSilent())
        || !hasMajorityWithout(leader, followers, Follower::isSilent)) {
      return Optional.empty();
    }
    List<Follower> full =
        followers.stream()
            .filter(Follower::isFull)
            .sorted(Comparator.comparing(one -> one.id().toString()))
            .toList();
    List<RaftPeerId> names = full.stream().map(Follower::id).toList();
    return full.stream()
        .flatMap(one -> one.lackOfRoom().stream())
        .findFirst()
        .map(why -> "no majority remains without the full nodes " + names + "; " + why);
  }

  /** Counts every voter that is not excluded, so also one of which the leader knows nothing yet. */
  private static boolean hasMajorityWithout(
      RaftServer.Division leader, List<Follower> followers, Predicate<Follower> isExcluded) {
    Set<RaftPeerId> excluded =
        followers.stream().filter(isExcluded).map(Follower::id).collect(toSet());
    RaftConfiguration voters = leader.getRaftConf();
    return LeadershipRounds.isMajority(
        leader,
        voters.getAllPeers().stream()
            .map(RaftPeer::getId)
            .filter(id -> !excluded.contains(id))
            .collect(toSet()));
  }
}
