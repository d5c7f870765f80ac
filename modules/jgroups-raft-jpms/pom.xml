<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.gokafka</groupId>
    <artifactId>gokafka</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>gokafka-jgroups-raft-jpms</artifactId>
  <name>gokafka: jgroups-raft with a module descriptor that works</name>

  <dependencies>
    <dependency>
      <groupId>org.jgroups</groupId>
      <artifactId>jgroups</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jgroups</groupId>
      <artifactId>jgroups-raft</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <!--
    jgroups-raft's own descriptor requires an optional library, hides org.jgroups.protocols.raft.election and opens
    nothing. Its classes are taken as they are, and src/main/java/module-info.java stands in for it.
  -->
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>plugin-path</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>classes-of-jgroups-raft</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>jgroups-raft</includeArtifactIds>
              <excludes>module-info.class,META-INF/MANIFEST.MF,log4j2*.xml</excludes>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- The classes beside the descriptor are not this compiler's to delete. -->
          <useIncrementalCompilation>false</useIncrementalCompilation>
          <!-- It exports packages of which no source is here; lint does not like that. -->
          <compilerArgs combine.self="override">
            <arg>-Xlint:none</arg>
          </compilerArgs>
          <annotationProcessorPaths combine.self="override"/>
          <proc>none</proc>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
