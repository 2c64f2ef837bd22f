<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder class="org.asyndgan.runtime.logging.RedactingEncoder">
      <format class="ch.qos.logback.classic.encoder.PatternLayoutEncoder">
        <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level %thread %logger{0}: %msg %kvp{NONE}%n</pattern>
      </format>
    </encoder>
  </appender>
  <logger name="org.asyndgan" level="${ASYNDGAN_LOG:-INFO}"/>
  <logger name="org.apache.kafka.clients" level="ERROR"/>
  <!-- It logs the names of patients' files. -->
  <logger name="io.jhdf" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
