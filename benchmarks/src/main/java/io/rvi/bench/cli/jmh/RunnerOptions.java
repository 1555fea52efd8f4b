package io.rvi.bench.cli.jmh;

import io.rvi.bench.jmh.ForkFiles;
import java.util.List;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.ProfilerConfig;
import org.openjdk.jmh.util.Optional;

/**
 * A command's options as JMH's runner gets them. They name no result file, because the runner would
 * write every flag and parameter to it. {@link JmhSession} writes the {@link SharedResults}.
 */
final class RunnerOptions extends OptionsBuilder {
  private static final long serialVersionUID = 1;

  private final SharedResults shared;

  RunnerOptions(Options given, SharedResults shared) {
    this.shared = shared;
    parent(given);
  }

  @Override
  public Optional<String> getResult() {
    return Optional.none();
  }

  @Override
  public Optional<ResultFormatType> getResultFormat() {
    return Optional.none();
  }

  @Override
  public List<ProfilerConfig> getProfilers() {
    return super.getProfilers().stream()
        .map(one -> ForkFiles.with(shared.standIns(), one))
        .toList();
  }
}
