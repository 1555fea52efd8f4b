package io.rvi.bench.report;

import io.rvi.bench.render.LinePlot;
import io.rvi.bench.render.Plot;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The charts of a report, in display order. The constants' names determine the names of the files
 * in a bundle.
 */
enum ChartKind {
  DESIGNS("How do the designs compare?", Setup.LOAD),
  TOLERANCE("How many crashes does a cluster survive?", Setup.FAILURES),
  DATA_LOSS("Were acknowledged records lost?", Setup.OWN),
  OUTAGE("How long do writes stall?", Setup.FAILURES),
  DEPENDENCY("What if ZooKeeper is down?", Setup.FAILURES),
  DEPLOYMENT_ZONE_LOSS("What does the loss of a zone stall?", Setup.FAILURES_UNDER_LOAD),
  DEPLOYMENT_NODE_KILL("What does one node's crash stall?", Setup.FAILURES_UNDER_LOAD),
  ATTACH_FAULT("How long did the fault stall writes?", Setup.OWN),
  ATTACH_WATCH("How long did the maintenance stall writes?", Setup.OWN),
  LATENCY_BY_REPLICAS("What does an append cost?", Setup.LOAD, Across.REPLICAS),
  LATENCY_OF_DESIGNS("What does fsync cost?", Setup.LOAD),
  END_TO_END("How soon does a consumer have a record?", Setup.LOAD, Across.REPLICAS),
  PERCENTILES("How slow are the slowest appends?", Setup.LOAD, Across.PERCENTILE),
  PERCENTILES_HIGH_RATE("How slow are appends at the higher rate?", Setup.LOAD, Across.PERCENTILE),
  DEPLOYMENT_LATENCY("What does an append cost across zones?", Setup.LOAD),
  DEPLOYMENT_PAUSES("What do pauses do to the tail?", Setup.PAUSED_LOAD),
  ATTACH_LATENCY("How long does an append take?", Setup.LOAD),
  DISTANCE("What does distance cost?", Setup.OWN, Across.ROUND_TRIP),
  DISTANCE_FOLLOWER("What does one distant follower cost?", Setup.OWN),
  SLOW_FOLLOWER("What does one slow follower cost?", Setup.OWN, Across.DELAY),
  THROUGHPUT_BY_REPLICAS("How fast is a burst of appends?", Setup.LOAD, Across.REPLICAS),
  OFFERED_RATE("How does latency change with the rate?", Setup.WORKLOAD, Across.RATE),
  DEPLOYMENT_TRAFFIC("How much traffic crosses zones?", Setup.LOAD),
  OUTAGE_OVERHEAD("How much of a stall is the detection timer?", Setup.FAILURES),
  DETECTION("How often is a paused node taken for dead?", Setup.PAUSES, Across.DETECTION),
  DETECTION_OUTAGE("What does a longer detection time cost?", Setup.OWN);

  final String question;
  final Setup setup;

  /** The horizontal axis of a line chart; null for a bar chart. */
  final @Nullable Across across;

  /** Selects the run settings that apply to a chart. The chart's footer lists these settings. */
  enum Setup {
    OWN,
    WORKLOAD,
    LOAD,
    PAUSED_LOAD,
    FAILURES,
    FAILURES_UNDER_LOAD,
    PAUSES;

    String inWords(ConditionsText run) {
      return switch (this) {
        case OWN -> "";
        case WORKLOAD -> run.workload();
        case LOAD -> ConditionsText.join(run.workload(), run.oneJvm());
        case PAUSED_LOAD -> ConditionsText.join(LOAD.inWords(run), run.pauses("deploymentPause"));
        case FAILURES -> run.detection();
        case FAILURES_UNDER_LOAD -> ConditionsText.join(run.workload(), run.detection());
        case PAUSES -> run.pauses("detectionPause");
      };
    }
  }

  /** The horizontal axis of a line chart. */
  enum Across {
    REPLICAS("Replicas", "replicas: %s"),
    PERCENTILE("Percentile", "p%s"),
    ROUND_TRIP("x (ms, log scale)", "x = %s"),
    DELAY("x (ms each way, log scale)", "x = %s"),
    RATE("Offered appends/s (log scale)", "%s appends/s"),
    DETECTION("x (ms, log scale)", "x = %s");

    private final String title;

    /** The format of a label for a position on this axis, with {@code %s} for the position. */
    final String position;

    Across(String title, String position) {
      this.title = title;
      this.position = position;
    }

    LinePlot.Axis axis() {
      return new LinePlot.Axis(title, this != REPLICAS);
    }

    Plot.Point point(Reading one) {
      String name = this == REPLICAS ? Integer.toString(one.design().replicas()) : one.level();
      double x = Double.parseDouble(name);
      return new Plot.Point(this == PERCENTILE ? 100 / (100 - x) : x, name, one.figure());
    }
  }

  ChartKind(String question, Setup setup) {
    this(question, setup, null);
  }

  ChartKind(String question, Setup setup, @Nullable Across across) {
    this.question = question;
    this.setup = setup;
    this.across = across;
  }

  String file() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
