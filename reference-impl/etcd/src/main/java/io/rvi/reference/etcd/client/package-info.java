/** The client adapter of backend etcd, on its own class path. Not public API. */
@NullMarked
package io.rvi.reference.etcd.client;

import org.jspecify.annotations.NullMarked;
