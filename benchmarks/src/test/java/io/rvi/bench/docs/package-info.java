/** Checks that keep the manual consistent with the code. */
@NullMarked
package io.rvi.bench.docs;

import org.jspecify.annotations.NullMarked;
