package io.rvi.raft.machine;

import java.util.function.Consumer;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * What a leader lets into its log. An entry that can't be read would meet every replica, at each
 * start again; so its sender is told, and nothing is logged.
 */
final class EntryValidation {
  private EntryValidation() {}

  /**
   * Refuses a transaction whose content can't be read; an empty one, a nudge, is let in.
   *
   * @param transaction as Ratis has begun it
   * @param parser throws an {@link IllegalArgumentException} at what it can't read
   * @return the same transaction
   */
  static TransactionContext check(TransactionContext transaction, Consumer<ByteString> parser) {
    ByteString content = transaction.getStateMachineLogEntry().getLogData();
    if (!content.isEmpty()) {
      try {
        parser.accept(content);
      } catch (IllegalArgumentException e) {
        return transaction.setException(e);
      }
    }
    return transaction;
  }
}
