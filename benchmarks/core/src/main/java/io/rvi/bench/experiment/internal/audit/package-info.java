/**
 * Checks a trial's history for lost records, and counts the records that were at risk because they
 * were acknowledged before the last fault. The only class is {@code Audits}.
 */
@NullMarked
package io.rvi.bench.experiment.internal.audit;

import org.jspecify.annotations.NullMarked;
