package io.rvi.isr.client;

import io.rvi.isr.wire.Link;
import java.util.UUID;

/**
 * A partition's leader, as far as the client knows.
 *
 * @param link the link to the leader
 */
record Leader(UUID topicId, Link link) {}
