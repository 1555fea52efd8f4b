/** Records a load's latency over time, and the pauses, compilation and write-back beside it. */
@NullMarked
package io.rvi.bench.internal.trial.timeline;

import org.jspecify.annotations.NullMarked;
