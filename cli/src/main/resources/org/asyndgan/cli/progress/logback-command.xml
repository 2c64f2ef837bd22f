<configuration>
  <!-- The log of the command and its broker. A worker's thread names a file of its own. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="LOG" class="ch.qos.logback.classic.sift.SiftingAppender">
    <discriminator class="org.asyndgan.cli.progress.LogFile$PathDiscriminator">
      <key>logFile</key>
      <defaultValue>${org.asyndgan.log}</defaultValue>
    </discriminator>
    <sift>
      <appender name="FILE-${logFile}" class="org.asyndgan.cli.progress.PrivateFileAppender">
        <file>${logFile}</file>
        <encoder class="org.asyndgan.runtime.logging.RedactingEncoder">
          <format class="ch.qos.logback.classic.encoder.PatternLayoutEncoder">
            <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{0} %msg %kvp{NONE}%n%ex</pattern>
          </format>
        </encoder>
      </appender>
    </sift>
  </appender>
  <root level="INFO"><appender-ref ref="LOG"/></root>
  <logger name="org.apache.kafka" level="WARN"/>
  <!-- Kafka warns of every failed connection attempt; the worker logs one line instead. -->
  <logger name="org.apache.kafka.clients" level="ERROR"/>
  <logger name="io.micronaut" level="WARN"/>
  <logger name="org.nd4j" level="WARN"/>
  <!-- It logs the names of patients' files. -->
  <logger name="io.jhdf" level="OFF"/>
  <logger name="io.confluent" level="WARN"/>
</configuration>
