<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level %thread %logger{0}: %msg %kvp{NONE}%n</pattern>
    </encoder>
  </appender>
  <logger name="org.asyndgan" level="${ASYNDGAN_LOG:-INFO}"/>
  <logger name="org.apache.kafka.clients" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="STDOUT"/>
  </root>
</configuration>
