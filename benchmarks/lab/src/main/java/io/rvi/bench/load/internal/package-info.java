/** An open loop for loads that are too long or too fast to keep a time for each operation. */
@NullMarked
package io.rvi.bench.load.internal;

import org.jspecify.annotations.NullMarked;
