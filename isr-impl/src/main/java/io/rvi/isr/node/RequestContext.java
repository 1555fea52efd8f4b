package io.rvi.isr.node;

import io.rvi.isr.wire.Connection;

/**
 * The return address of a request.
 *
 * @param connection the connection that the request arrived on
 * @param correlation the request's id on that connection
 */
record RequestContext(Connection connection, int correlation) {}
