<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.gokafka</groupId>
    <artifactId>gokafka</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <!-- Tests only, never shipped: on the class path, so that it reaches what the modules do not export. -->
  <artifactId>gokafka-simulation</artifactId>
  <name>gokafka: deterministic simulation</name>

  <properties>
    <!-- A simulation uses one core, and CI runs one module at a time. -->
    <forkCount>2</forkCount>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-kit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-broker</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-consensus-builtin</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-consensus-jgroups</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-tck</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-transport-kafka</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-schema-formats</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- As in ./simulate. -->
          <argLine>${test.jvm} --add-opens java.base/java.lang=ALL-UNNAMED -Djdk.trackAllThreads=false</argLine>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>plugin-path</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
