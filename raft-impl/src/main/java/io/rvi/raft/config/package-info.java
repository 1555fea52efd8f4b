/** This backend's settings, and their translation to a Ratis configuration. */
@NullMarked
package io.rvi.raft.config;

import org.jspecify.annotations.NullMarked;
