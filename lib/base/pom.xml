<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.binnacle</groupId>
    <artifactId>binnacle</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>binnacle-base</artifactId>
  <name>Binnacle base</name>
  <description>Value types and parsers shared by several modules.</description>

  <dependencies>
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.lincheck</groupId>
      <artifactId>lincheck</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The proofs use fixtures of these tests, and the launchers build the proofs with -Dmaven.test.skip. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <skip>false</skip>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- Records the commit for io.binnacle.base.Release. If these sources sit inside another repository, git
               prints a relative path before the commit, and the commit is treated as unknown, as it is without git. -->
          <execution>
            <id>release</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <exec executable="git" dir="${project.basedir}/../.." outputproperty="git.output" errorproperty="git.error"
                      failifexecutionfails="false" failonerror="false">
                  <arg line="rev-parse --show-cdup HEAD"/>
                </exec>
                <condition property="commit" value="${git.output}" else="unknown">
                  <matches pattern="^\s*[0-9a-f]{40,64}\s*$" string="${git.output}"/>
                </condition>
                <echo file="${project.build.outputDirectory}/io/binnacle/base/release">${project.version} ${commit}</echo>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
