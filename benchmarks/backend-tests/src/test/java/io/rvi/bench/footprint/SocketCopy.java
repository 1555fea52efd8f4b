package io.rvi.bench.footprint;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Copies a file over a loopback socket, as the baseline for a follower's catch-up speed. */
final class SocketCopy {
  private static final int BUFFER_BYTES = 1 << 20;

  private SocketCopy() {}

  /**
   * Copies a file that is in the page cache, like records that were just written.
   *
   * @param directory where the file and its copy are created and deleted
   * @param bytes the length of the file, a multiple of 1 MiB
   * @return the bytes copied per second
   */
  static double bytesPerSecond(Path directory, long bytes) throws IOException {
    try (FileChannel source =
            FileChannel.open(
                directory.resolve("source"), CREATE_NEW, READ, WRITE, DELETE_ON_CLOSE);
        ServerSocketChannel server = ServerSocketChannel.open()) {
      ByteBuffer piece = ByteBuffer.allocateDirect(BUFFER_BYTES);
      for (long written = 0; written < bytes; written += BUFFER_BYTES) {
        writeAll(source, piece.clear());
      }
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      long begun = System.nanoTime();
      CompletableFuture<Void> sent = CompletableFuture.runAsync(() -> send(source, server));
      receive(server, directory.resolve("copy"));
      double seconds = (System.nanoTime() - begun) / 1e9;
      sent.join();
      return bytes / seconds;
    }
  }

  private static void send(FileChannel source, ServerSocketChannel server) {
    try (SocketChannel socket = SocketChannel.open(server.getLocalAddress())) {
      long size = source.size();
      for (long at = 0; at < size; ) {
        at += source.transferTo(at, size - at, socket);
      }
    } catch (IOException e) {
      throw new IllegalStateException("the copy was not sent", e);
    }
  }

  private static void receive(ServerSocketChannel server, Path file) throws IOException {
    try (SocketChannel socket = server.accept();
        FileChannel copy = FileChannel.open(file, CREATE_NEW, WRITE, DELETE_ON_CLOSE)) {
      ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
      while (socket.read(buffer) >= 0) {
        writeAll(copy, buffer.flip());
        buffer.clear();
      }
    }
  }

  private static void writeAll(FileChannel file, ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      file.write(bytes);
    }
  }
}
