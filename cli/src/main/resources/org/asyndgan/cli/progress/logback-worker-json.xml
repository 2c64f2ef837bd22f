<configuration>
  <!-- A worker among others: one JSON object an event on the screen, for whoever gathers logs. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="SCREEN" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="org.asyndgan.runtime.logging.RedactingEncoder">
      <format class="ch.qos.logback.classic.encoder.JsonEncoder">
        <withFormattedMessage>true</withFormattedMessage>
        <withMessage>false</withMessage>
        <withArguments>false</withArguments>
        <withContext>false</withContext>
        <withSequenceNumber>false</withSequenceNumber>
        <withNanoseconds>false</withNanoseconds>
      </format>
    </encoder>
  </appender>
  <root level="INFO"><appender-ref ref="SCREEN"/></root>
  <logger name="org.apache.kafka" level="WARN"/>
  <!-- Repeats itself several times a second while a broker is away; the worker says so once. -->
  <logger name="org.apache.kafka.clients" level="ERROR"/>
  <logger name="io.micronaut" level="WARN"/>
  <logger name="org.nd4j" level="WARN"/>
  <!-- It logs the names of patients' files. -->
  <logger name="io.jhdf" level="OFF"/>
  <logger name="io.confluent" level="WARN"/>
</configuration>
