package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;

/** The messages that all connections use: the handshake, pings and generic replies. */
public sealed interface SessionMessage extends Message {
  /**
   * The first message from the connecting side.
   *
   * @param cluster the name of the sender's cluster
   * @param node the sender's node id, or 0 for a client
   * @param name the client id or node name, for log messages
   * @param protocol the version of the sender's set of messages
   */
  record Hello(String cluster, int node, String name, int protocol) implements SessionMessage {
    /** The version of the messages that this release sends, and the only one that it accepts. */
    static final int PROTOCOL = 2;

    /** Creates this release's greeting. */
    public Hello(String cluster, int node, String name) {
      this(cluster, node, name, PROTOCOL);
    }

    @Override
    public MessageType type() {
      return MessageType.HELLO;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeText(out, cluster);
      out.writeInt(node);
      Fields.writeText(out, name);
      out.writeInt(protocol);
    }

    static Hello decode(ByteBuf in) throws WireFormatException {
      // Version 1 lacks the last field. It is still decoded, so that its sender learns the remedy.
      return new Hello(
          Fields.readText(in),
          in.readInt(),
          Fields.readText(in),
          in.isReadable() ? in.readInt() : 1);
    }
  }

  /**
   * The reply to {@link Hello}.
   *
   * @param node the node id of the listening side
   */
  record Welcome(int node) implements SessionMessage {
    @Override
    public MessageType type() {
      return MessageType.WELCOME;
    }

    @Override
    public void encode(ByteBuf out) {
      out.writeInt(node);
    }

    static Welcome decode(ByteBuf in) {
      return new Welcome(in.readInt());
    }
  }

  /** Checks that the peer is alive. The peer's transport layer replies with {@link Done}. */
  record Ping() implements SessionMessage {
    @Override
    public MessageType type() {
      return MessageType.PING;
    }

    @Override
    public void encode(ByteBuf out) {}

    static Ping decode(ByteBuf in) {
      return new Ping();
    }
  }

  /** The reply to a successful request that returns no data. */
  record Done() implements SessionMessage {
    @Override
    public MessageType type() {
      return MessageType.DONE;
    }

    @Override
    public void encode(ByteBuf out) {}

    static Done decode(ByteBuf in) {
      return new Done();
    }
  }

  /**
   * The reply to a failed request.
   *
   * @param hint the node to ask instead, or 0 if that is unknown or not applicable
   * @param detail a one-line explanation, possibly empty
   */
  record Failure(WireError error, int hint, String detail) implements SessionMessage {
    private static final WireError[] ERRORS = WireError.values();

    @Override
    public MessageType type() {
      return MessageType.FAILURE;
    }

    @Override
    public void encode(ByteBuf out) {
      Fields.writeEnum(out, error);
      out.writeInt(hint);
      Fields.writeText(out, detail);
    }

    static Failure decode(ByteBuf in) throws WireFormatException {
      return new Failure(Fields.readEnum(in, ERRORS), in.readInt(), Fields.readText(in));
    }
  }
}
