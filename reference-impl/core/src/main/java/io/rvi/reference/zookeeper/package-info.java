/**
 * The {@code zookeeper} backend, which uses a ZooKeeper ensemble as a log. Start with {@link
 * io.rvi.reference.zookeeper.ZooKeeperBackend}. Not public API.
 */
@NullMarked
package io.rvi.reference.zookeeper;

import org.jspecify.annotations.NullMarked;
