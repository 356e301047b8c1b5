<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Only a list. Each sample stands alone, and takes Binnacle from the local repository. -->
  <groupId>io.binnacle.samples</groupId>
  <artifactId>samples</artifactId>
  <version>1-SNAPSHOT</version>
  <packaging>pom</packaging>

  <modules>
    <module>spring-boot</module>
    <module>jetcd</module>
    <module>etcd-java</module>
    <module>main</module>
  </modules>
</project>
