/** Defines the {@code etcd} backend and locates its server executable. Not public API. */
@NullMarked
package io.rvi.reference.etcd;

import org.jspecify.annotations.NullMarked;
