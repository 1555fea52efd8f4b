package example;

import io.rvi.api.*;
import io.rvi.bench.lab.*;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.*;

@State(Scope.Benchmark)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 18, time = 10)
@Measurement(iterations = 3, time = 10)
@Fork(5)
public class AppendThenRead {
  @Param({"isr", "raft"}) public String backend;
  @Param("3") public int replicas;

  private final byte[] payload = new byte[1024];
  private Lab lab;
  private ReplicatedLog log;

  @Setup
  public void start() throws Exception {
    lab = Lab.open(Path.of("rvi-lab")); // on the disk to measure
    Cluster cluster = lab.start(
        ClusterSpec.of(backend, replicas, Topology.PROCESSES).withSettings(Map.of("flush", "group")));
    LogClient client = cluster.connect("bench", Map.of("request.deadline", "30s"));
    client.createTopic("orders", 1, replicas).join();
    log = client.open("orders", 0);
  }

  @Benchmark
  public LogRecord appendThenRead() {
    long offset = log.append(payload).join().offset();
    return log.read(offset, payload.length, Consistency.LINEARIZABLE).join().records().get(0);
  }

  @TearDown
  public void stop() {
    lab.close();
  }
}
