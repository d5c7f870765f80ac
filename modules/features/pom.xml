<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.gokafka</groupId>
    <artifactId>gokafka</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>gokafka-features</artifactId>
  <name>gokafka: features</name>
  <packaging>pom</packaging>

  <properties>
    <!-- The exported packages are no API for programs. -->
    <lint.module>,-exports,-missing-explicit-ctor</lint.module>
  </properties>

  <modules>
    <module>contract</module>
    <module>schema</module>
    <module>validation</module>
    <module>prefix</module>
    <module>schedule</module>
    <module>transaction</module>
    <module>group</module>
    <module>share</module>
    <module>balance</module>
    <module>links</module>
    <module>backups</module>
    <module>tiering</module>
    <module>management</module>
    <module>rest</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-kernel</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-kernel</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-tck</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-compression</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The plugins of the brokers that WholeBrokers starts. -->
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-storage-file</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-storage-rocksdb</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-consensus-builtin</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-consensus-jgroups</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-transport-grpc</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
