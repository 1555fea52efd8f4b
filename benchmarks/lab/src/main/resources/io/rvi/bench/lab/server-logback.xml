<?xml version="1.0" encoding="UTF-8"?>
<!-- Logging of a server process: to standard error, which the lab keeps in the server's file. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20} - %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.rvi" level="INFO"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
