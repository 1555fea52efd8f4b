package io.rvi.bench.claims;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.plan.Plan;
import java.util.List;
import java.util.stream.Stream;

/** The claims that rvi never judges, each with a note on what would be needed to test it. */
final class UnjudgedClaims {
  private static final String SCALING =
      "going from three replicas to five costs 30 to 35 % of throughput, mostly in CPU time";

  private static final List<Claim> ALL =
      List.of(
          Verdicts.notRun(
              "C17",
              "replication latency grows with n for ISR but not for a majority",
              "not judged; experiment=latency with replicas=2,3,5,7 and linkDelay measures"
                  + " the latencies"),
          Verdicts.notRun(
              "C22",
              "with three replicas, independent stalls for 1 % of the time appear at p98.01"
                  + " for ISR and p99.99 for a majority",
              "no experiment stalls followers independently at random"),
          Verdicts.notRun(
              "C23",
              "stalls shared by all replicas affect both protocols equally",
              "no experiment stalls all replicas at once"),
          Verdicts.notRun(
              "C24",
              "a slow leader disk slows both protocols equally",
              "no experiment makes the fsyncs of one replica slower"),
          Verdicts.notRun(
              "C25",
              "waiting for every replica's fsync amplifies the tail of fsync latency",
              "no experiment replays measured fsync times; rvi predict models them from a"
                  + " disk's quantiles"),
          Verdicts.notRun(
              "C26",
              "an fsync costs two to three orders of magnitude of throughput",
              "no experiment varies the appends in flight from 1 to 1024; flush.yaml compares"
                  + " flush classes at one depth"),
          Verdicts.notRun(
              "C27",
              "batching and pipelining matter more than the choice of protocol",
              "no experiment varies the number of appends in flight"),
          Verdicts.notRun(
              "C30",
              "at equal crash tolerance, ISR with f + 1 replicas has up to twice the network"
                  + " headroom of a majority with 2f + 1",
              "no experiment limits link bandwidth"),
          Verdicts.notRun(
              "C31",
              "Ratis's minimum wait between appends to a follower affects results more than"
                  + " the protocol does",
              "not judged; measure it with rvi sensitivity -P backend=isr,ratis -P flush=group --vary"
                  + " ratis.raft.server.log.appender.wait-time.min=10ms"),
          Verdicts.notRun(
              "C32",
              "a closed loop hides stalls that an open loop shows",
              "no run applies both loops to one stall; docs/internals/methodology.md has a"
                  + " simulated example"));

  private UnjudgedClaims() {}

  /** Returns the unjudged claims, each with the reason why this plan cannot judge it. */
  public static List<Claim> of(Plan plan) {
    String why =
        CellFilter.isOnHosts(plan)
            ? "not judged; experiment=latency with replicas=3,5 measures both throughputs"
            : "needs a host per replica; on one host, followers take CPU time from the leader";
    return Stream.concat(ALL.stream(), Stream.of(Verdicts.notRun("C29", SCALING, why))).toList();
  }
}
