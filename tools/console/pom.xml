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

  <artifactId>binnacle-console</artifactId>
  <name>Binnacle console</name>
  <description>binnacle console and binnacle get: the keys of a cluster, now and at any moment of its past.</description>

  <properties>
    <java.release>25</java.release>
    <dist.phase>package</dist.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-toolkit</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-kubernetes</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-cli</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-etcdbrctl</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-embedded</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-base</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-etcdbrctl</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.binnacle</groupId>
      <artifactId>binnacle-pages</artifactId>
      <version>${project.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
      <exclusions>
        <!-- Tar and zip do without it, and Google's client brings another version. -->
        <exclusion>
          <groupId>commons-codec</groupId>
          <artifactId>commons-codec</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.tukaani</groupId>
      <artifactId>xz</artifactId>
    </dependency>
    <!-- Writes the answers. The parent gives it the test scope. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
