package io.rvi.bench.report;

import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.PlainWords;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.stats.Mark;
import java.util.List;

/**
 * Selects the problems of a run that are listed beside its table. Any other problem belongs to the
 * figures that it affects, and is a footnote if the table shows one of them.
 */
record TableProblems(ReportData data, Summary summary) {
  List<String> lines() {
    List<Problem> listed = data.meanings().problems().stream().filter(this::isListed).toList();
    return Problem.lines(listed, mark -> PlainWords.withName(mark.label())).stream()
        .map(this::withNames)
        .toList();
  }

  private boolean isListed(Problem problem) {
    if (Problem.onlyPreview(List.of(problem))) {
      return !data.qualifiers().preview() && !marksEveryPreview();
    }
    // A table without metrics has no footnotes.
    if (problem.severity() != Severity.DEGRADED
        || problem.mark() == Mark.NOT_READ_BACK
        || (problem.mark() == Mark.SATURATED
            && !Metrics.WITH_MISSED_LOADS.contains(problem.scope().experiment()))
        || summary.readings().isEmpty()) {
      return true;
    }
    return problem.mark() == null && (problem.scope().cell().isEmpty() || leftNoFigure(problem));
  }

  /** Whether a dagger follows each time in the table that had too few repetitions. */
  boolean marksEveryPreview() {
    return !summary.readings().isEmpty()
        && summary.readings().stream()
            .filter(one -> CitingRule.isTime(one.figure()))
            .filter(one -> data.meanings().isInPreview(one.figure()))
            .noneMatch(Reading::isCitable);
  }

  private boolean leftNoFigure(Problem problem) {
    return data.figures().all().stream()
        .filter(one -> one.value() != null && one.id().cell().equals(problem.scope().cell()))
        .noneMatch(one -> data.meanings().affects(problem, one));
  }

  private String withNames(String line) {
    List<Design> designs = data.cells().stream().map(Design::of).toList();
    String text = line;
    for (Design design : designs) {
      text = text.replaceAll("\\b" + design.cell() + "\\b", design.fullName(designs));
    }
    return text;
  }
}
