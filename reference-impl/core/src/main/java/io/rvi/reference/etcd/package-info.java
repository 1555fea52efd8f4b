/**
 * Defines the {@code etcd} backend and locates its server executable. Start with {@link
 * io.rvi.reference.etcd.EtcdBackend}. Not public API.
 */
@NullMarked
package io.rvi.reference.etcd;

import org.jspecify.annotations.NullMarked;
