package io.rvi.bench.remote;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.rvi.bench.link.Delay;
import io.rvi.bench.os.LabException;
import io.rvi.spi.StartException;
import io.rvi.spi.server.Program;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** The messages between the harness and its agent on a remote host, one JSON object per line. */
public final class Wire {
  /** The protocol version. Both ends run the same jar, but the agent still announces it. */
  public static final int VERSION = 5;

  /**
   * The lease duration. Each end treats the connection as lost after receiving nothing for this
   * long.
   */
  public static final Duration LEASE = Duration.ofSeconds(10);

  /** The id of a heartbeat and of its echo. */
  static final long HEARTBEAT = 0;

  static final JsonMapper MAPPER =
      JsonMapper.builder()
          .addModule(paths())
          .addMixIn(Program.class, Typed.class)
          .addMixIn(Delay.class, Typed.class)
          .registerSubtypes(Program.class.getPermittedSubclasses())
          .registerSubtypes(Delay.class.getPermittedSubclasses())
          .build();

  private Wire() {}

  /**
   * A method call.
   *
   * @param target the object to call: either the interface name of an object that the agent offers
   *     from the start, or a reference that an earlier call returned
   */
  record Call(long id, String target, String method, List<JsonNode> arguments) {}

  /** The result of the call with the same id. */
  record Reply(long id, JsonNode value, @Nullable Failure failure) {}

  /**
   * A serialized exception.
   *
   * @param kind {@code io}, {@code lab}, or the kind of a {@link StartException}
   */
  record Failure(String kind, String message) {
    static Failure of(Throwable e) {
      if (e instanceof StartException start) {
        return new Failure(start.kind().name(), String.valueOf(e.getMessage()));
      }
      return new Failure(
          e instanceof IOException ? "io" : "lab",
          e instanceof LabException ? String.valueOf(e.getMessage()) : e.toString());
    }

    Exception toException(String text) {
      return switch (kind) {
        case "io" -> new IOException(text);
        case "lab" -> new LabException(text);
        default -> new StartException(StartException.Kind.valueOf(kind), text, null);
      };
    }
  }

  /** A mix-in that adds the class name to the JSON of a sealed type. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
  private interface Typed {}

  /**
   * Returns a module that reads paths as map keys. By default, Jackson reads paths only as values.
   */
  private static SimpleModule paths() {
    return new SimpleModule()
        .addKeyDeserializer(
            Path.class,
            new KeyDeserializer() {
              @Override
              public Object deserializeKey(String key, DeserializationContext context) {
                return Path.of(key);
              }
            });
  }

  static void send(OutputStream out, Record message) throws IOException {
    byte[] line = MAPPER.writeValueAsBytes(message);
    synchronized (out) {
      out.write(line);
      out.write('\n');
      out.flush();
    }
  }

  static ThreadFactory daemons(String name) {
    return task -> {
      Thread thread = new Thread(task, name);
      thread.setDaemon(true);
      return thread;
    };
  }
}
