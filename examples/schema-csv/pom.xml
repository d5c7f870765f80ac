<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- A project of its own, as yours would be: it needs two artifacts of gokafka, and nothing of its build. -->
  <groupId>org.example</groupId>
  <artifactId>schema-csv</artifactId>
  <version>1.0.0</version>
  <name>CSV as a schema format: an example of a gokafka plugin</name>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2025-01-01T00:00:00Z</project.build.outputTimestamp>
    <gokafka.version>0.9.0-SNAPSHOT</gokafka.version>
    <!-- The unpacked archive. In a copy of this project, write its absolute path here. -->
    <gokafka.home>${project.basedir}/../..</gokafka.home>
    <!-- "package" makes the plugin's folder: a broker gets plugin-dirs=.../target/plugins, or the folder in its own plugins/. -->
    <plugin.folder>${project.build.directory}/plugins/schema-csv</plugin.folder>
  </properties>

  <repositories>
    <repository>
      <id>gokafka</id>
      <url>file:///${gokafka.home}/sdk/maven</url>
    </repository>
  </repositories>

  <dependencies>
    <!-- Provided: every plugin sees the broker's. -->
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-api</artifactId>
      <version>${gokafka.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>1.0.1</version>
      <scope>provided</scope>
    </dependency>
    <!-- Provided: gokafka has Gson. A library of the default scope is copied into the plugin's folder. -->
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
      <version>2.15.0</version>
      <scope>provided</scope>
    </dependency>
    <!-- Brings JUnit. -->
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-tck</artifactId>
      <version>${gokafka.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <outputDirectory>${plugin.folder}</outputDirectory>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>plugin-folder</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${plugin.folder}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
