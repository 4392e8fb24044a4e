<?xml version="1.0" encoding="UTF-8"?>
<!-- Deletes a module's classes if one of their inputs has changed. The compiler then compiles what is missing.

     The compiler plugin's own check compares the paths and times of the class path. These differ without any change: another module is a
     directory in `mvn test` and a new jar in each `mvn package`, and Desugar rewrites classes. So a module records its last real change
     as the time of target/main.changed and target/test.changed, and its users compare with those. -->
<project default="delete" xmlns:unless="ant:unless">

  <macrodef name="delete-if-outdated">
    <attribute name="kind"/>
    <attribute name="classpath"/>
    <attribute name="outputs"/>
    <element name="sources" implicit="true"/>
    <sequential>
      <pathconvert property="@{kind}.modules" refid="@{classpath}">
        <firstmatchmapper>
          <regexpmapper handledirsep="true" from="^(.*/target)/(test-classes|[^/]*-tests\.jar)$" to="\1/test.changed"/>
          <regexpmapper handledirsep="true" from="^(.*/target)/(classes|(lib/)?[^/]*\.jar)$" to="\1/main.changed"/>
          <!-- Installed modules, in a build with -pl. Other libraries change only with a POM. -->
          <regexpmapper handledirsep="true" from="^.*/dev/confab/.*$" to="\0"/>
        </firstmatchmapper>
      </pathconvert>
      <condition property="@{kind}.current">
        <and>
          <available file="target/@{kind}.changed"/>
          <!-- The same modules as last time: installed ones may be older than those of this tree. -->
          <resourcecontains resource="${basedir}/target/@{kind}.changed" substring="[${@{kind}.modules}]"/>
          <resourcecount count="0">
            <restrict>
              <resources>
                <file file="pom.xml"/>
                <filelist dir="${root}" files="pom.xml core/parts/pom.xml benchmarks/peers/pom.xml"/>
                <path path="${@{kind}.modules}"/>
                <sources/>
              </resources>
              <compare when="greater" xmlns="antlib:org.apache.tools.ant.types.resources.selectors">
                <date xmlns="antlib:org.apache.tools.ant.types.resources.comparators"/>
                <control>
                  <file xmlns="" file="target/@{kind}.changed"/>
                </control>
              </compare>
            </restrict>
          </resourcecount>
        </and>
      </condition>
      <sequential unless:set="@{kind}.current">
        <delete>
          <fileset dir="target" includes="@{outputs}"/>
        </delete>
        <echo file="target/@{kind}.changed" message="[${@{kind}.modules}]"/>
      </sequential>
    </sequential>
  </macrodef>

  <!-- Directories count too: their time shows that a file was deleted or renamed. -->
  <target name="delete">
    <delete-if-outdated kind="main" classpath="maven.compile.classpath" outputs="classes/**/*.class generated-sources/**">
      <multirootfileset type="both" basedirs="." includes="src/main/java/** src/engine/java/**"/>
      <fileset dir="${root}/gossip/src/build"/>
    </delete-if-outdated>
    <delete-if-outdated kind="test" classpath="maven.test.classpath" outputs="test-classes/**/*.class generated-test-sources/**">
      <multirootfileset type="both" basedirs="." includes="src/test/java/**"/>
      <multirootfileset type="both" includes="gossip/src/fixtures/java/** core/*/src/fixtures/java/** ${confab.tests.borrowed}">
        <basedir file="${root}"/>
      </multirootfileset>
    </delete-if-outdated>
  </target>
</project>
