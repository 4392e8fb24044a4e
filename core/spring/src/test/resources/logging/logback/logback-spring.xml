<configuration>
  <springProperty name="HOST" source="collector.host" defaultValue="nowhere"/>
  <include resource="logback-included.xml"/>
  <springProfile name="eu">
    <springProperty name="REGION" source="collector.eu" defaultValue="none"/>
  </springProfile>
  <springProfile name="us">
    <springProperty name="REGION" source="collector.us" defaultValue="none"/>
  </springProfile>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>to=${HOST}:${PORT}/${REGION} %level %msg%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="out"/></root>
</configuration>
