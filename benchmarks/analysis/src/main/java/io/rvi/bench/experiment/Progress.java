package io.rvi.bench.experiment;

/** Hears how a run goes on. */
public interface Progress {
  /** Hears nothing. */
  Progress SILENT =
      new Progress() {
        @Override
        public void began(Step step, int number, int of) {}

        @Override
        public void ended(Step step, String summary) {}
      };

  /**
   * A step begins.
   *
   * @param number from 1
   */
  void began(Step step, int number, int of);

  /**
   * A step has ended, well or not.
   *
   * @param summary its main figures or its failure, in one line
   */
  void ended(Step step, String summary);
}
