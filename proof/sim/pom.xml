<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.binnacle</groupId>
    <artifactId>binnacle</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>binnacle-sim</artifactId>
  <name>Binnacle sim</name>
  <description>A deterministic simulator of whole clusters, with clients and faults.</description>

  <properties>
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
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-raft</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-io</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-wal</artifactId>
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
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-rpc</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-member</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
  </dependencies>
</project>
