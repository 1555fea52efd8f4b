/** Defines the {@code mysql} backend and configures its servers. Not public API. */
@NullMarked
package io.rvi.reference.mysql;

import org.jspecify.annotations.NullMarked;
