<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.confab</groupId>
    <artifactId>confab-native-shop</artifactId>
    <version>1.2.0</version>
  </parent>

  <artifactId>confab-native-shop-core</artifactId>
  <name>Confab Native Shop on confab-core</name>

  <dependencies>
    <dependency>
      <groupId>dev.confab</groupId>
      <artifactId>confab-core</artifactId>
      <!-- Inside its jar. The published pom does not name them, but the one in this build does. -->
      <exclusions>
        <exclusion>
          <groupId>dev.confab.parts</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.graalvm.buildtools</groupId>
        <artifactId>native-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
