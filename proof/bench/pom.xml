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

  <artifactId>binnacle-bench</artifactId>
  <name>Binnacle bench</name>
  <description>Load tests that compare two servers, and JMH benchmarks for the hot paths.</description>

  <properties>
    <java.release>25</java.release>
    <dist.phase>package</dist.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-base</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-api</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Only for its processes and raw calls, which need none of the programs. -->
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-prove</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Only for making certificates. -->
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-rpc</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-tls</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The modules whose hot paths JMH measures. -->
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-io</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-bolt</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-backend</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-mvcc</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty-shaded</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths>
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
