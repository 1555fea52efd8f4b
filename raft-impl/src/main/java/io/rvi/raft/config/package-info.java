/**
 * This backend's settings, and their translation to a Ratis configuration. Read {@link
 * io.rvi.raft.config.RaftSettings} first.
 */
@NullMarked
package io.rvi.raft.config;

import org.jspecify.annotations.NullMarked;
