/** Backend zookeeper. Not public API. */
@NullMarked
package io.rvi.reference.zookeeper;

import org.jspecify.annotations.NullMarked;
