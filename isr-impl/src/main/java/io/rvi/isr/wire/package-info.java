/**
 * The wire protocol of nodes and clients: framed messages over TCP. Start with {@link
 * io.rvi.isr.wire.Transport}, which listens and connects. {@link io.rvi.isr.wire.Connection}
 * carries requests and replies, and {@link io.rvi.isr.wire.MessageType} lists the messages.
 *
 * <h2>Frame, version 1</h2>
 *
 * All numbers are big-endian.
 *
 * <table>
 * <caption>A frame</caption>
 * <tr><th>at</th><th>bytes</th><th>field</th></tr>
 * <tr><td>0</td><td>4</td><td>number of bytes after this field, from 16 up to the connection's limit</td></tr>
 * <tr><td>4</td><td>2</td><td>magic {@code 52 56} ("RV")</td></tr>
 * <tr><td>6</td><td>1</td><td>version, 1</td></tr>
 * <tr><td>7</td><td>1</td><td>message type, see {@link io.rvi.isr.wire.MessageType}</td></tr>
 * <tr><td>8</td><td>4</td><td>correlation id, chosen by the requester, repeated in the reply</td></tr>
 * <tr><td>12</td><td>4</td><td>length of the message's fields</td></tr>
 * <tr><td>16</td><td>4</td><td>CRC32C of bytes 0 to 15 and the fields</td></tr>
 * <tr><td>20</td><td></td><td>the message's fields</td></tr>
 * <tr><td></td><td></td><td>payload: record batches, which carry checksums of their own</td></tr>
 * </table>
 *
 * <p>A connection begins with {@code Hello} from the connecting side and {@code Welcome} from the
 * listening side, which refuses a peer whose {@code Hello} names another version of the messages.
 * Until this handshake completes, frames are limited to {@link
 * io.rvi.isr.wire.Frame#HELLO_BYTES_MAX} bytes. Requests may be pipelined. Replies may arrive in
 * any order, and are matched to requests by correlation id. A reply with an unknown id, such as a
 * late one, must be ignored. A {@code Done} with id 0 matches no request. It tells the peer that
 * the peer's frame is still arriving, so that a slow link is not mistaken for a dead connection.
 *
 * <p>All input is untrusted. Magic, version and length are checked before memory is allocated for a
 * frame, and the buffer grows with the bytes received rather than with the declared length. On an
 * invalid frame, the receiver logs the error once and closes that connection; other connections are
 * unaffected.
 *
 * <p>Each connection is confined to one event loop. A node has a single loop, so a frame goes from
 * socket to protocol to socket without a hand-off between threads.
 */
@NullMarked
package io.rvi.isr.wire;

import org.jspecify.annotations.NullMarked;
