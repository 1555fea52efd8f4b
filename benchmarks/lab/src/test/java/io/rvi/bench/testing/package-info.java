/** Fixtures that the tests of all three harness modules share. See {@code Checkout}. */
@NullMarked
package io.rvi.bench.testing;

import org.jspecify.annotations.NullMarked;
