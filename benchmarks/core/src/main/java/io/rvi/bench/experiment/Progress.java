package io.rvi.bench.experiment;

/** A listener for the progress of a run. */
public interface Progress {
  /** Ignores all progress. */
  Progress SILENT =
      new Progress() {
        @Override
        public void began(Step step, int number, int of) {}

        @Override
        public void ended(Step step, String summary) {}
      };

  /** Called when a step begins. Steps are numbered from 1. */
  void began(Step step, int number, int of);

  /** Called when a step has ended, with its main figures or its failure in one line. */
  void ended(Step step, String summary);
}
