package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;

/**
 * A message between nodes, or between a client and a node. Record batches are never part of a
 * message; they follow it as the frame's payload.
 */
public sealed interface Message permits SessionMessage, ClientMessage, ReplicaMessage {
  /** The message's type on the wire. */
  MessageType type();

  /** Writes the fields in the order of the record's components. */
  void encode(ByteBuf out);
}
