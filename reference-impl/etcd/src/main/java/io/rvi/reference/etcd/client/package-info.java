/**
 * The client adapter of the {@code etcd} backend. It has its own class path. The only class is
 * {@link io.rvi.reference.etcd.client.EtcdStore}. Not public API.
 */
@NullMarked
package io.rvi.reference.etcd.client;

import org.jspecify.annotations.NullMarked;
