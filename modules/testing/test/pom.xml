<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.gokafka</groupId>
    <artifactId>gokafka</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>gokafka-test</artifactId>
  <name>gokafka: a broker for tests</name>
  <description>Kafka-compatible brokers inside a test, for Java 17 and newer, without Docker.</description>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
  </properties>

  <dependencies>
    <!-- These two artifacts hold resources and no class. -->
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-test-broker</artifactId>
      <version>${project.version}</version>
      <scope>runtime</scope>
    </dependency>
    <!-- In no profile: Gradle ignores profiles, and the JDK that runs Maven may not be the JDK of the tests. -->
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-test-image-linux-x86_64</artifactId>
      <version>${project.version}</version>
      <scope>runtime</scope>
    </dependency>
    <!-- Users bring their own JUnit, or none. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <!-- No module-info: a module with a descriptor could not read a JUnit on the class path. -->
            <manifestEntries>
              <Automatic-Module-Name>io.gokafka.test</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <!-- *IT.java: they need the two artifacts, which exist only after the phase "package". -->
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- Without the options of other tests, as users have none. LeaksIT counts the temporary folders. -->
          <argLine>-Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 "-Djava.io.tmpdir=${project.build.directory}"</argLine>
          <systemPropertyVariables>
            <gokafka.test.cache>${project.build.directory}/cache</gokafka.test.cache>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
