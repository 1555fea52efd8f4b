/** Measures how many records are lost because of power failures and unsafe settings. */
@NullMarked
package io.rvi.bench.internal.experiments.durability;

import org.jspecify.annotations.NullMarked;
