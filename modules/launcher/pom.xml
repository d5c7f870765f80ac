<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.gokafka</groupId>
    <artifactId>gokafka</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>gokafka-launcher</artifactId>
  <name>gokafka: broker launchers</name>

  <dependencies>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-common</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-broker</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
  </dependencies>
</project>
