package io.rvi.isr.client;

import io.rvi.isr.wire.Link;
import java.util.UUID;

/**
 * A partition's leader, as far as the client knows.
 *
 * @param leader the link to the leader
 */
record Route(UUID topicId, Link leader) {}
