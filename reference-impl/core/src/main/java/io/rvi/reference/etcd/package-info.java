/** The description of backend etcd. Not public API. */
@NullMarked
package io.rvi.reference.etcd;

import org.jspecify.annotations.NullMarked;
