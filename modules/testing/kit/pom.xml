<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.gokafka</groupId>
    <artifactId>gokafka</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <!-- Tests only, never shipped: what the image tests, the attack, the simulation and the benchmarks share. -->
  <artifactId>gokafka-kit</artifactId>
  <name>gokafka: the test kit</name>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-tck</artifactId>
    </dependency>
  </dependencies>
</project>
