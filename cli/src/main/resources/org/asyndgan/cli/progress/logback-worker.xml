<configuration>
  <!-- A worker of its own: one line an event on the screen, whole stack traces in a file beside its state. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="SCREEN" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="org.asyndgan.runtime.logging.RedactingEncoder">
      <format class="ch.qos.logback.classic.encoder.PatternLayoutEncoder">
        <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{0} %msg %kvp{NONE}%n%nopex</pattern>
      </format>
    </encoder>
  </appender>
  <appender name="FILE" class="org.asyndgan.cli.progress.PrivateFileAppender">
    <file>${org.asyndgan.log}</file>
    <encoder class="org.asyndgan.runtime.logging.RedactingEncoder">
      <format class="ch.qos.logback.classic.encoder.PatternLayoutEncoder">
        <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{0} %msg %kvp{NONE}%n%ex</pattern>
      </format>
    </encoder>
  </appender>
  <root level="INFO"><appender-ref ref="SCREEN"/><appender-ref ref="FILE"/></root>
  <logger name="org.apache.kafka" level="WARN"/>
  <!-- Kafka warns of every failed connection attempt; the worker logs one line instead. -->
  <logger name="org.apache.kafka.clients" level="ERROR"/>
  <logger name="io.micronaut" level="WARN"/>
  <logger name="org.nd4j" level="WARN"/>
  <!-- It logs the names of patients' files. -->
  <logger name="io.jhdf" level="OFF"/>
  <logger name="io.confluent" level="WARN"/>
</configuration>
