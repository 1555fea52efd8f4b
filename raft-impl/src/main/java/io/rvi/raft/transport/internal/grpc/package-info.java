/**
 * Serves gRPC clients, such as those of earlier releases, on the port of a TCP node. Read {@link
 * io.rvi.raft.transport.internal.grpc.GrpcClients} first.
 */
@NullMarked
package io.rvi.raft.transport.internal.grpc;

import org.jspecify.annotations.NullMarked;
