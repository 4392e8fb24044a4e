<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.confab</groupId>
    <artifactId>confab-parent</artifactId>
    <version>1.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>confab-cli</artifactId>
  <name>Confab Command Line</name>
  <description>Reads and changes the configuration of a cluster from a shell.</description>

  <properties>
    <confab.module>dev.confab.cli</confab.module>
    <confab.desugar.phase>process-test-classes</confab.desugar.phase>
    <!-- OpenFeature's classes, which tests use, have annotations of a library that they do not bring. -->
    <confab.warnings>all,-processing,-classfile</confab.warnings>
    <confab.tests.forks>3</confab.tests.forks>
    <confab.bundled>core/src/sbom/* core/cli/src/sbom/*</confab.bundled>
    <confab.tests.borrowed>core/src/test/java/**</confab.tests.borrowed>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.confab</groupId>
      <artifactId>confab-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <!-- Every file format, every rule. -->
    <dependency>
      <groupId>org.snakeyaml</groupId>
      <artifactId>snakeyaml-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.typesafe</groupId>
      <artifactId>config</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.harrel</groupId>
      <artifactId>json-schema</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>url-connection-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
    </dependency>
    <dependency>
      <!-- confab init and confab issue make certificates. -->
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
      <version>${bouncycastle.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-autoconfigure</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.openfeature</groupId>
      <artifactId>sdk</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.openfeature.contrib.providers</groupId>
      <artifactId>ofrep</artifactId>
      <version>0.0.2</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- confab node verifies tokens while it leads. -->
      <groupId>com.nimbusds</groupId>
      <artifactId>nimbus-jose-jwt</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- The core publishes no test jar, so the fixtures named below are compiled here too. -->
            <id>fixtures</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>../src/test/java</source>
                <source>../state/src/fixtures/java</source>
                <source>../replica/src/fixtures/java</source>
                <source>../history/src/fixtures/java</source>
                <source>../raft/src/fixtures/java</source>
                <source>../cluster/src/fixtures/java</source>
                <source>../node/src/fixtures/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <testIncludes>
            <testInclude>dev/confab/cli/**</testInclude>
            <testInclude>dev/confab/faulttest/kubernetes/**</testInclude>
            <testInclude>dev/confab/faulttest/process/PodProgram.java</testInclude>
            <testInclude>dev/confab/fixtures/**</testInclude>
            <testInclude>dev/confab/testing/GeneratedTable.java</testInclude>
            <testInclude>dev/confab/testing/LogCapture.java</testInclude>
            <testInclude>dev/confab/testing/Members.java</testInclude>
            <testInclude>dev/confab/testing/FakeS3.java</testInclude>
            <testInclude>dev/confab/testing/Minio.java</testInclude>
            <testInclude>dev/confab/testing/Sleep.java</testInclude>
            <testInclude>dev/confab/testing/TestS3.java</testInclude>
            <testInclude>dev/confab/testing/TestAuthority.java</testInclude>
            <testInclude>dev/confab/testing/TestCluster.java</testInclude>
            <testInclude>dev/confab/testing/TestIssuer.java</testInclude>
            <testInclude>dev/confab/testing/TestSealKey.java</testInclude>
          </testIncludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- Main sets it for the program. -->
            <jdk.httpclient.allowRestrictedHeaders>host</jdk.httpclient.allowRestrictedHeaders>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <!-- One jar that runs by itself, beside the module's own. -->
            <id>self-contained</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <shadedArtifactAttached>true</shadedArtifactAttached>
              <shadedClassifierName>cli</shadedClassifierName>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <!-- In the jar of confab-core already, the engine under other names. -->
                  <exclude>dev.confab.parts:*</exclude>
                  <exclude>io.atomix:*</exclude>
                  <exclude>com.esotericsoftware:*</exclude>
                  <exclude>org.objenesis:*</exclude>
                  <exclude>com.google.guava:*</exclude>
                  <exclude>org.apache.commons:*</exclude>
                  <!-- In the jar of confab-gossip already, under other names. -->
                  <exclude>commons-io:*</exclude>
                  <!-- Named by nothing that runs. -->
                  <exclude>org.bouncycastle:bcutil-jdk18on</exclude>
                  <exclude>com.google.errorprone:*</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>META-INF/services/reactor.blockhound.integration.BlockHoundIntegration</exclude>
                    <exclude>META-INF/LICENSE*</exclude>
                    <exclude>META-INF/NOTICE*</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- What makes beans of a node. -->
                  <artifact>dev.confab:confab-core</artifact>
                  <excludes>
                    <exclude>dev/confab/**/spring/**</exclude>
                    <exclude>META-INF/spring*</exclude>
                    <exclude>META-INF/spring/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- The engine's Kryo 4 has files of the same names. -->
                  <artifact>com.esotericsoftware.kryo:kryo5</artifact>
                  <excludes>
                    <exclude>META-INF/maven/com.esotericsoftware/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- HPKE needs only the lightweight API. That leaves out the provider, and the signatures, which do not fit this jar. -->
                  <artifact>org.bouncycastle:bcprov-jdk18on</artifact>
                  <includes>
                    <include>org/bouncycastle/asn1/**</include>
                    <include>org/bouncycastle/crypto/**</include>
                    <include>org/bouncycastle/internal/**</include>
                    <include>org/bouncycastle/math/**</include>
                    <include>org/bouncycastle/util/**</include>
                    <include>META-INF/versions/*/org/bouncycastle/util/**</include>
                  </includes>
                </filter>
                <filter>
                  <!-- What builds a certificate; the JDK signs it. -->
                  <artifact>org.bouncycastle:bcpkix-jdk18on</artifact>
                  <includes>
                    <include>org/bouncycastle/cert/*.class</include>
                    <include>org/bouncycastle/cert/bc/**</include>
                    <include>org/bouncycastle/operator/*.class</include>
                  </includes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/LICENSE</resource>
                  <file>${project.basedir}/../../LICENSE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/NOTICE</resource>
                  <file>${project.basedir}/../../NOTICE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>dev.confab.cli.Main</mainClass>
                  <manifestEntries>
                    <Multi-Release>true</Multi-Release>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Takes the archive's licences and completion from that jar, so it comes after the shade plugin. -->
            <id>archive-files</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="cli.jar" location="${project.build.directory}/${project.build.finalName}-cli.jar"/>
                <property name="cli.files" location="${project.build.directory}/archive-files"/>
                <delete dir="${cli.files}"/>
                <unzip src="${cli.jar}" dest="${cli.files}/licenses">
                  <patternset includes="META-INF/licenses/*.txt META-INF/*-LICENSE"/>
                  <flattenmapper/>
                </unzip>
                <mkdir dir="${cli.files}/completion"/>
                <java classname="dev.confab.cli.CompletionScript" classpath="${cli.jar}" fork="true" failonerror="true">
                  <arg file="${cli.files}/completion/confab.bash"/>
                </java>
                <copy file="${cli.jar}" tofile="${cli.files}/lib/confab-cli.jar"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/archive/assembly.xml</descriptor>
              </descriptors>
              <finalName>confab-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <confab.cli.jar>${project.build.directory}/${project.build.finalName}-cli.jar</confab.cli.jar>
            <confab.cli.archive>${project.build.directory}/confab-${project.version}.tar.gz</confab.cli.archive>
            <confab.cli.version>${project.version}</confab.cli.version>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
