package io.rvi.reference.ratis;

import io.rvi.api.Flush;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Validates the keys that are passed through to Ratis's servers, because Ratis would ignore a
 * misspelt key.
 */
final class RatisKeys {
  /**
   * Patterns of the keys that rvi sets itself, each mapped to the reason why the user cannot set
   * them. The patterns do not overlap.
   */
  private static final Map<String, String> RESERVED =
      Map.of(
          ".*\\.(host|port|storage\\.dir)|raft\\.grpc\\.tls\\..*",
              "rvi assigns directories and plaintext addresses; remove the key",
          "raft\\.grpc\\.(client|admin)\\..*", "only the servers take Ratis's keys; remove the key",
          ".*\\.((unsafe|async)-flush\\.enabled|use\\.memory|corruption\\.policy)",
              "it would change what an acknowledgement guarantees; remove the key",
          "raft\\.server\\.rpc\\.timeout\\.(min|max)", "set failureDetection instead",
          ".*\\.leader\\.outstanding\\.appends\\.max", "set replicationWindow instead");

  static final String FORCE_SYNC_NUM = "raft.server.log.force.sync.num";

  private RatisKeys() {}

  /** Validates and returns the user's Ratis keys, or throws {@link SettingException}. */
  static Map<String, String> given(Settings settings) {
    Map<String, String> given = settings.given();
    CommonSettings.all().forEach(common -> given.remove(common.key()));
    given.forEach(RatisKeys::check);
    if (settings.get(CommonSettings.FLUSH) == Flush.EACH
        && !given.getOrDefault(FORCE_SYNC_NUM, "1").equals("1")) {
      throw new SettingException(
          FORCE_SYNC_NUM, "must be 1 with flush=each; set flush=group or remove the key");
    }
    checkBuffers(given);
    return given;
  }

  /** Ratis checks this only when a group's log opens, after the server has started. */
  private static void checkBuffers(Map<String, String> given) {
    RaftProperties properties = new RaftProperties();
    given.forEach(properties::set);
    long needed = RaftServerConfigKeys.Log.Appender.bufferByteLimit(properties).getSize() + 8;
    if (RaftServerConfigKeys.Log.writeBufferSize(properties).getSize() < needed) {
      String key = RaftServerConfigKeys.Log.WRITE_BUFFER_SIZE_KEY;
      String limit = RaftServerConfigKeys.Log.Appender.BUFFER_BYTE_LIMIT_KEY;
      throw new SettingException(
          given.containsKey(key) ? key : limit,
          "Ratis needs " + key + " to exceed " + limit + " by 8 bytes; set both");
    }
  }

  /**
   * Returns a value as Ratis reads it, or empty if Ratis's servers have no such key. Of rvi's
   * units, Ratis lacks only the binary ones, such as MiB.
   */
  static Optional<String> inRatisUnits(String key, String text) {
    return Optional.ofNullable(types().get(key))
        .map(
            type ->
                type == SizeInBytes.class ? text.replaceFirst("(?i)(?<=[kmgt])iB$", "B") : text);
  }

  private static Map<String, Class<?>> types() {
    Map<String, Class<?>> types = new TreeMap<>();
    collect(RaftServerConfigKeys.class, types);
    collect(GrpcConfigKeys.class, types);
    return types;
  }

  private static void check(String key, String value) {
    Class<?> type = types().get(key);
    if (type == null) {
      throw new SettingException(
          key, "is not a key of Ratis's servers; see RaftServerConfigKeys and GrpcConfigKeys");
    }
    RESERVED.forEach(
        (pattern, reason) -> {
          if (key.matches(pattern)) {
            throw new SettingException(key, reason);
          }
        });
    if (type == boolean.class && !value.matches("(?i)true|false")) {
      throw new SettingException(key, "must be true or false");
    }
    try {
      if (type == SizeInBytes.class) {
        var unused = SizeInBytes.valueOf(value);
      } else if (type == TimeDuration.class) {
        var unused = TimeDuration.valueOf(value, TimeUnit.MILLISECONDS);
      } else if (type == int.class) {
        var unused = Integer.parseInt(value);
      } else if (type == long.class) {
        var unused = Long.parseLong(value);
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new SettingException(
          key,
          "Ratis cannot read \""
              + value
              + "\"; write a count as 8, a size as 4MB and a time as 1ms");
    }
  }

  /**
   * Collects the keys that a Ratis configuration class declares, with their types. Ratis declares
   * each key as a constant {@code X_KEY}, usually beside {@code X_DEFAULT}.
   */
  private static void collect(Class<?> group, Map<String, Class<?>> types) {
    Map<String, Field> fields =
        Stream.of(group.getFields()).collect(Collectors.toMap(Field::getName, field -> field));
    for (Field field : group.getFields()) {
      if (field.getName().endsWith("_KEY")) {
        Field standard =
            fields.getOrDefault(field.getName().replaceFirst("KEY$", "DEFAULT"), field);
        try {
          types.put(String.valueOf(field.get(null)), standard.getType());
        } catch (IllegalAccessException e) {
          throw new LinkageError("cannot read " + field, e);
        }
      }
    }
    Stream.of(group.getClasses()).forEach(inner -> collect(inner, types));
  }
}
