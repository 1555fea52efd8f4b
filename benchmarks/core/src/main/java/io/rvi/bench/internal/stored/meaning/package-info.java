/**
 * Defines the records that say what a bundle's figures mean and what limits them. Code bases its
 * decisions on the structured fields of these records, and their text is only for display. Start
 * with {@code Meanings}.
 */
@NullMarked
package io.rvi.bench.internal.stored.meaning;

import org.jspecify.annotations.NullMarked;
