<configuration>
  <!-- The harness: talk goes to standard error, and only what a user must know. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n%ex{short}</pattern></encoder>
  </appender>
  <!-- Nodes of topology embedded: what a user must know of them comes as an exception. -->
  <logger name="org.apache.ratis" level="OFF"/>
  <!-- ZooKeeper clients log every lost connection as an error, also during shutdown. -->
  <logger name="org.apache.curator" level="OFF"/>
  <logger name="org.apache.zookeeper.ClientCnxn" level="OFF"/>
  <!-- Says when clusters do not fit into memory together. -->
  <logger name="io.rvi.bench.trial.MemoryBudget" level="WARN"/>
  <!-- Says when a backend refuses appends, which may be hours before the run ends. -->
  <logger name="io.rvi.bench.trial.LoadTrial" level="WARN"/>
  <root level="ERROR"><appender-ref ref="stderr"/></root>
</configuration>
