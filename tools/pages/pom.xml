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

  <artifactId>binnacle-pages</artifactId>
  <name>Binnacle console's pages</name>
  <description>The front end of binnacle console, bundled without Node.</description>

  <properties>
    <preact.version>10.28.0</preact.version>
    <uplot.version>1.6.30</uplot.version>
    <esbuild.version>0.25.10</esbuild.version>
    <esbuild.system>linux</esbuild.system>
    <esbuild.processor>x64</esbuild.processor>
    <esbuild.platform>${esbuild.system}-${esbuild.processor}</esbuild.platform>
    <unpacked>${project.build.directory}/unpacked</unpacked>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <outputDirectory>${unpacked}</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>preact</artifactId>
                  <version>${preact.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>uplot</artifactId>
                  <version>${uplot.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.mvnpm.at.esbuild</groupId>
                  <artifactId>${esbuild.platform}</artifactId>
                  <version>${esbuild.version}</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>bundle</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- tsconfig.json finds the libraries in target/modules, and the packager their licences in the jar. -->
                <macrodef name="library">
                  <attribute name="name"/>
                  <attribute name="version"/>
                  <sequential>
                    <sync todir="${project.build.directory}/modules/@{name}" overwrite="true">
                      <fileset dir="${unpacked}/META-INF/resources/webjars/@{name}/@{version}"/>
                    </sync>
                    <copy file="${project.build.directory}/modules/@{name}/LICENSE"
                          todir="${project.build.outputDirectory}/META-INF/npm/@{name}/@{version}"/>
                  </sequential>
                </macrodef>
                <delete dir="${project.build.outputDirectory}/META-INF/npm"/>
                <library name="preact" version="${preact.version}"/>
                <library name="uplot" version="${uplot.version}"/>
                <property name="esbuild"
                          value="${unpacked}/META-INF/resources/_static/${esbuild.platform}/${esbuild.version}/bin/esbuild"/>
                <chmod file="${esbuild}" perm="+x"/>
                <exec executable="${esbuild}" dir="${project.basedir}" failonerror="true">
                  <arg line="app=src/main/ts/main.tsx --bundle --minify --format=esm --target=es2023 --log-level=warning"/>
                  <arg value="--outdir=${project.build.outputDirectory}/io/binnacle/console/pages"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>arm</id>
      <activation>
        <os>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <esbuild.processor>arm64</esbuild.processor>
      </properties>
    </profile>
    <profile>
      <id>mac</id>
      <activation>
        <os>
          <family>mac</family>
        </os>
      </activation>
      <properties>
        <esbuild.system>darwin</esbuild.system>
      </properties>
    </profile>
  </profiles>
</project>
