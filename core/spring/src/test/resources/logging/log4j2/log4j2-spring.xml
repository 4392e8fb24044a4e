<Configuration>
  <Properties>
    <Property name="host">${spring:collector.host:-nowhere}</Property>
  </Properties>
  <Appenders>
    <Console name="out">
      <SpringProfile name="eu">
        <PatternLayout pattern="to=${host}:${spring:collector.port:-0}/${spring:collector.eu:-none} %level %msg%n"/>
      </SpringProfile>
      <SpringProfile name="us">
        <PatternLayout pattern="to=${host}:${spring:collector.port:-0}/${spring:collector.us:-none} %level %msg%n"/>
      </SpringProfile>
    </Console>
  </Appenders>
  <Loggers>
    <Root level="INFO"><AppenderRef ref="out"/></Root>
  </Loggers>
</Configuration>
