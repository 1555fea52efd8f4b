/** The {@code detection} experiment: outages and false alarms at several detection times. */
@NullMarked
package io.rvi.bench.internal.experiments.outage.sweep;

import org.jspecify.annotations.NullMarked;
