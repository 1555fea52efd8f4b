package solo;

import io.rvi.api.NodeId;
import io.rvi.spi.*;
import java.io.*;
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;

/** Serves each connection on a thread of its own, and keeps each partition in a file. */
final class SoloNode implements LogNode {
  /** Every request starts with one of these, a topic and a number. */
  enum Request {
    CREATE,
    COUNT_PARTITIONS,
    APPEND,
    END,
    READ
  }

  private final NodeSpec spec;
  private final ServerSocket server = new ServerSocket();
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
  private final Map<Path, SoloFile> files = new HashMap<>();

  SoloNode(NodeSpec spec) throws IOException {
    this.spec = spec;
    Files.createDirectories(spec.dataDir());
    server.bind(new InetSocketAddress(spec.listen().host(), spec.listen().port()));
    new Thread(this::accept, "solo-accept").start();
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = server.accept();
        connections.add(socket);
        new Thread(() -> serve(socket), "solo-serve").start();
      }
    } catch (IOException stopped) {
      halt();
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
      while (!server.isClosed()) {
        answer(Request.values()[in.readByte()], in.readUTF(), in.readInt(), in, out);
        out.flush();
      }
    } catch (IOException e) {
      // Closing the connection fails the client's request, if it has one.
    } finally {
      connections.remove(socket);
    }
  }

  private void answer(
      Request request, String topic, int number, DataInputStream in, DataOutputStream out)
      throws IOException {
    switch (request) {
      case CREATE -> {
        for (int partition = 0; partition < number; partition++) {
          Files.write(path(topic, partition), new byte[0], StandardOpenOption.CREATE);
        }
        out.writeInt(partitions(topic));
      }
      case COUNT_PARTITIONS -> out.writeInt(partitions(topic));
      case APPEND -> out.writeLong(file(topic, number).append(readRecord(in)));
      case END -> out.writeLong(file(topic, number).end());
      case READ -> {
        SoloFile file = file(topic, number);
        List<byte[]> records = file.read(in.readLong(), in.readInt());
        out.writeLong(file.end());
        out.writeInt(records.size());
        for (byte[] record : records) {
          writeRecord(record, out);
        }
      }
    }
  }

  static byte[] readRecord(DataInput in) throws IOException {
    byte[] record = new byte[in.readInt()];
    in.readFully(record);
    return record;
  }

  static void writeRecord(byte[] record, DataOutput out) throws IOException {
    out.writeInt(record.length);
    out.write(record);
  }

  private Path path(String topic, int partition) throws IOException {
    if (!topic.matches("[\\w.-]+")) {
      throw new IOException("invalid topic " + topic);
    }
    return spec.dataDir().resolve(topic + "-" + partition);
  }

  private int partitions(String topic) throws IOException {
    int count = 0;
    while (Files.exists(path(topic, count))) {
      count++;
    }
    return count;
  }

  private synchronized SoloFile file(String topic, int partition) throws IOException {
    Path path = path(topic, partition);
    if (!files.containsKey(path)) {
      files.put(path, new SoloFile(path));
    }
    return files.get(path);
  }

  @Override
  public NodeId id() {
    return spec.id();
  }

  @Override
  public NodeStatus status() {
    return new NodeStatus(
        server.isClosed() ? NodeStatus.State.STOPPED : NodeStatus.State.RUNNING, "");
  }

  /** With no leadership to hand over, a graceful stop is the same as a crash. */
  @Override
  public void close() {
    halt();
  }

  @Override
  public synchronized void halt() {
    try {
      server.close();
      for (Socket socket : connections) {
        socket.close();
      }
      for (SoloFile file : files.values()) {
        file.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
