/** Records lost to power failures and unsafe settings. */
@NullMarked
package io.rvi.bench.internal.experiments.durability;

import org.jspecify.annotations.NullMarked;
