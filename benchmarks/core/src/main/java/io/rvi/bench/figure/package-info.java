/**
 * Defines a citable figure: its value, its id, what it means and what limits it. Code bases its
 * decisions on the structured fields of these records, and their text is only for display. Start
 * with {@code Figure}, and then read {@code Meanings}.
 */
@NullMarked
package io.rvi.bench.figure;

import org.jspecify.annotations.NullMarked;
