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
  <artifactId>binnacle-tally</artifactId>
  <name>Binnacle tally</name>
  <description>Counts the tests of a build, and why some were skipped.</description>
  <properties>
    <java.release>25</java.release>
    <maven.install.skip>true</maven.install.skip>
  </properties>
  <build>
    <plugins>
      <!-- This module is built first and prints last, so a failed build has its count too. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <executions>
          <execution>
            <phase>verify</phase>
            <goals>
              <goal>java</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <mainClass>io.binnacle.tally.Tally</mainClass>
          <arguments>
            <argument>${project.basedir}/../..</argument>
            <argument>${maven.build.timestamp}</argument>
            <argument>--at-exit</argument>
            <argument>${test.scope}</argument>
          </arguments>
          <!-- The clean-up would destroy the group of the thread that prints. -->
          <cleanupDaemonThreads>false</cleanupDaemonThreads>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
