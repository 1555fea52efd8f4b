package io.rvi.isr.node;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.rvi.isr.testkit.Eventually;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Collects the messages that the nodes in this JVM log, until the collector is closed. */
public final class LoggedMessages extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.rvi.isr");
  private final List<String> messages = new CopyOnWriteArrayList<>();

  /** Starts collecting. */
  public LoggedMessages() {
    start();
    logger.addAppender(this);
  }

  @Override
  protected void append(ILoggingEvent event) {
    messages.add(event.getFormattedMessage());
  }

  /** Waits for a message that contains the text. */
  public void await(String text) {
    Eventually.until(
        () -> text + " in " + messages,
        () -> messages.stream().anyMatch(message -> message.contains(text)));
  }

  @Override
  public void close() {
    logger.detachAppender(this);
  }
}
