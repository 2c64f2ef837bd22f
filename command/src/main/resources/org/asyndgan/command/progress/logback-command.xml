<configuration>
  <!-- What the command itself does and what the broker in it says; the screen belongs to progress and errors. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="LOG" class="ch.qos.logback.core.FileAppender">
    <file>${org.asyndgan.log:-${java.io.tmpdir}/asyndgan.log}</file>
    <encoder><pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{0} %msg %kvp{NONE}%n%ex</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="LOG"/></root>
</configuration>
