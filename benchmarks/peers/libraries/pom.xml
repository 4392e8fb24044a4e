<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.confab</groupId>
    <artifactId>confab-peers</artifactId>
    <version>1.2.0</version>
  </parent>

  <artifactId>peer-libraries</artifactId>
  <name>Confab Peers: Archaius, Typesafe Config and SmallRye Config</name>

  <properties>
    <confab.module>dev.confab.benchmarks.libraries</confab.module>
    <!-- MicroProfile names annotations that it does not bring. -->
    <confab.warnings>all,-processing,-classfile</confab.warnings>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.netflix.archaius</groupId>
      <artifactId>archaius2-core</artifactId>
      <version>2.8.8</version>
    </dependency>
    <dependency>
      <groupId>com.typesafe</groupId>
      <artifactId>config</artifactId>
      <version>1.4.10</version>
    </dependency>
    <dependency>
      <groupId>io.smallrye.config</groupId>
      <artifactId>smallrye-config-core</artifactId>
      <version>3.16.0</version>
    </dependency>
  </dependencies>
</project>
