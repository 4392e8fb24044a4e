<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.confab.parts</groupId>
    <artifactId>confab-parts</artifactId>
    <version>1.2.0</version>
    <relativePath>../parts/pom.xml</relativePath>
  </parent>

  <artifactId>confab-raft</artifactId>
  <name>Confab Raft</name>
  <description>Consensus: Atomix with its guards, and the log on disk.</description>

  <properties>
    <confab.desugar.phase>process-test-classes</confab.desugar.phase>
    <confab.tests.concurrent>true</confab.tests.concurrent>
    <confab.tests.forks>2</confab.tests.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.confab.parts</groupId>
      <artifactId>confab-state</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.atomix</groupId>
      <artifactId>atomix-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>io.atomix</groupId>
      <artifactId>atomix-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>io.atomix</groupId>
      <artifactId>atomix-primitive</artifactId>
    </dependency>
    <dependency>
      <groupId>io.atomix</groupId>
      <artifactId>atomix-storage</artifactId>
    </dependency>
    <dependency>
      <groupId>io.atomix</groupId>
      <artifactId>atomix-utils</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Classes that take the place of the engine's own; see docs/internals/engine.md. -->
            <id>engine</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>src/engine/java</source>
              </sources>
            </configuration>
          </execution>
          <execution>
            <id>fixtures</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>../state/src/fixtures/java</source>
                <source>src/fixtures/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
