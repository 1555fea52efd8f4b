/** Tests of the in-memory backend, and deliberately broken variants of it for testing checkers. */
@NullMarked
package io.rvi.memory;

import org.jspecify.annotations.NullMarked;
