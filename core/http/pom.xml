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

  <artifactId>confab-http</artifactId>
  <name>Confab HTTP</name>
  <description>The HTTP API, the status page and the console.</description>

  <properties>
    <confab.desugar.phase>process-test-classes</confab.desugar.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.confab.parts</groupId>
      <artifactId>confab-node</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>src/console/app</directory>
        <targetPath>META-INF/confab-console</targetPath>
      </resource>
      <resource>
        <!-- Unchanged copies from npm, which "npm run check" compares. -->
        <directory>src/console/vendor</directory>
        <targetPath>META-INF/confab-console/lib</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>fixtures</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>../state/src/fixtures/java</source>
                <source>../replica/src/fixtures/java</source>
                <source>../cluster/src/fixtures/java</source>
                <source>../node/src/fixtures/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- src/console/package.json has the same version, for the types. -->
            <id>console</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.outputDirectory}/META-INF/confab-console/lib</outputDirectory>
              <overWriteReleases>true</overWriteReleases>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>preact</artifactId>
                  <version>10.28.0</version>
                  <includes>**/dist/preact.umd.js,**/dist/hooks.umd.js</includes>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
