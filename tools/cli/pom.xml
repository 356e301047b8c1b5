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

  <artifactId>binnacle-cli</artifactId>
  <name>Binnacle command line</name>
  <description>binnacle: the commands that etcd does not have.</description>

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
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-etcdctl</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-etcdutl</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- recover applies a survivor's last entries with the member's own code. It serves nothing. -->
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-member</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>io.binnacle</groupId>
          <artifactId>binnacle-rpc</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
