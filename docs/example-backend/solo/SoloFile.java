package solo;

import java.io.*;
import java.nio.file.*;
import java.util.*;

/** One partition. Each record is stored as its length and its bytes. */
final class SoloFile implements Closeable {
  private final RandomAccessFile file;
  private final List<Long> positions = new ArrayList<>();
  private long size;

  SoloFile(Path path) throws IOException {
    long length = Files.size(path);
    file = new RandomAccessFile(path.toFile(), "rw");
    while (size + Integer.BYTES <= length) {
      file.seek(size);
      long next = size + Integer.BYTES + file.readInt();
      if (next > length) {
        break; // A crash cut this record short.
      }
      positions.add(size);
      size = next;
    }
    file.setLength(size);
  }

  synchronized long append(byte[] record) throws IOException {
    file.seek(size);
    SoloNode.writeRecord(record, file);
    positions.add(size);
    size = file.getFilePointer();
    return positions.size() - 1;
  }

  synchronized long end() {
    return positions.size();
  }

  synchronized List<byte[]> read(long from, int maxBytes) throws IOException {
    List<byte[]> records = new ArrayList<>();
    long bytes = 0;
    for (long offset = from; offset >= 0 && offset < end(); offset++) {
      file.seek(positions.get((int) offset));
      byte[] record = SoloNode.readRecord(file);
      bytes += record.length;
      if (bytes > maxBytes && !records.isEmpty()) {
        break;
      }
      records.add(record);
    }
    return records;
  }

  @Override
  public synchronized void close() throws IOException {
    file.close();
  }
}
