/**
 * Defines the data, tables and conditions that reports and design reviews share. Start with {@code
 * Analysis}, the interface through which an experiment contributes to a report.
 */
@NullMarked
package io.rvi.bench.internal.documents;

import org.jspecify.annotations.NullMarked;
