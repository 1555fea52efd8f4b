/**
 * The tests in this package keep the manual consistent with the code. Start with {@code
 * ReferencePagesTest}.
 */
@NullMarked
package io.rvi.bench.docs;

import org.jspecify.annotations.NullMarked;
