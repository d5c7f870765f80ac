<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.gokafka</groupId>
    <artifactId>gokafka</artifactId>
    <version>0.9.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>gokafka-distribution</artifactId>
  <name>gokafka: the image</name>

  <dependencies>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-compression</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-storage-file</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-storage-rocksdb</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-objects-file</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-objects-s3</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-consensus-builtin</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-consensus-jgroups</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-transport-grpc</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-transport-kafka</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.gokafka</groupId>
      <artifactId>gokafka-schema-formats</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <!--
    A jar project in name only: ModiTect passes over packaging "pom" without a word, and the image tests want the
    test life cycle. What it makes is target/gokafka/, and with image.complete also target/gokafka-VERSION-PLATFORM.tar.gz.
  -->
  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <plugins>storage-file storage-rocksdb consensus-jgroups consensus-builtin transport-grpc transport-kafka schema-formats objects-file objects-s3</plugins>
    <!-- The platform in the archive's name; "auto" is that of the JDK. -->
    <image.platform>auto</image.platform>
    <!-- Only the archive for users gets the Javadoc, which no test needs. -->
    <image.javadoc>${image.complete}</image.javadoc>
  </properties>

  <build>
    <resources>
      <resource>
        <!-- For tests: the default configuration file, on the class path. The image takes it from src/image. -->
        <directory>src/image/conf</directory>
      </resource>
    </resources>

    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>default-jar</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>plugin-path</id>
            <phase>none</phase>
          </execution>
          <execution>
            <!-- Those without a descriptor come from ModiTect. -->
            <id>boot-path</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>jcommander,java-diff-utils,re2j,lz4-java,snappy-java</excludeArtifactIds>
              <outputFile>${project.build.directory}/boot.path</outputFile>
              <pathSeparator>:</pathSeparator>
            </configuration>
          </execution>
          <execution>
            <!-- What the Javadoc needs beside the boot path. -->
            <id>javadoc-path</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeGroupIds>org.junit,org.opentest4j,org.apiguardian,org.jspecify</includeGroupIds>
              <outputFile>${project.build.directory}/javadoc.path</outputFile>
              <pathSeparator>:</pathSeparator>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- ModiTect leaves the jar of a library's earlier version beside the new jar. -->
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>earlier-descriptors</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/boot</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.moditect</groupId>
        <artifactId>moditect-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>descriptors</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>add-module-info</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/boot</outputDirectory>
              <overwriteExistingFiles>true</overwriteExistingFiles>
              <modules>
                <module>
                  <artifact>
                    <groupId>org.jcommander</groupId>
                    <artifactId>jcommander</artifactId>
                    <version>${jcommander.version}</version>
                  </artifact>
                  <moduleInfoSource>
                    module jcommander {
                      exports com.beust.jcommander;
                      exports com.beust.jcommander.converters;
                      exports com.beust.jcommander.defaultprovider;
                      exports com.beust.jcommander.validators;
                      uses com.beust.jcommander.IDefaultProvider;
                    }
                  </moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>io.github.java-diff-utils</groupId>
                    <artifactId>java-diff-utils</artifactId>
                    <version>${java-diff-utils.version}</version>
                  </artifact>
                  <moduleInfoSource>
                    module io.github.javadiffutils {
                      exports com.github.difflib;
                      exports com.github.difflib.patch;
                    }
                  </moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>com.google.re2j</groupId>
                    <artifactId>re2j</artifactId>
                    <version>${re2j.version}</version>
                  </artifact>
                  <moduleInfoSource>
                    module com.google.re2j {
                      exports com.google.re2j;
                    }
                  </moduleInfoSource>
                </module>
                <!-- Kafka's tools run on this runtime too, where a module hides its jar. So the codecs export every package. -->
                <module>
                  <artifact>
                    <groupId>at.yawk.lz4</groupId>
                    <artifactId>lz4-java</artifactId>
                    <version>${lz4.version}</version>
                  </artifact>
                  <moduleInfoSource>
                    module org.lz4.java {
                      requires jdk.unsupported;
                      exports net.jpountz.lz4;
                      exports net.jpountz.util;
                      exports net.jpountz.xxhash;
                    }
                  </moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>org.xerial.snappy</groupId>
                    <artifactId>snappy-java</artifactId>
                    <version>${snappy.version}</version>
                  </artifact>
                  <moduleInfoSource>
                    module org.xerial.snappy {
                      requires java.logging;
                      exports org.xerial.snappy;
                      exports org.xerial.snappy.buffer;
                      exports org.xerial.snappy.pool;
                    }
                  </moduleInfoSource>
                </module>
              </modules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>image</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${image.skip}</skip>
              <executable>sh</executable>
              <arguments>
                <argument>${project.basedir}/src/build/image.sh</argument>
                <argument>${project.version}</argument>
                <argument>${image.platform}</argument>
                <argument>${plugins}</argument>
                <argument>${image.complete}</argument>
                <argument>${image.javadoc}</argument>
              </arguments>
              <environmentVariables>
                <JAVA_HOME>${java.home}</JAVA_HOME>
              </environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- *IT.java: they drive the image as processes. -->
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- The optimising compiler would take the cores from the brokers. -->
          <argLine>${test.jvm} -XX:TieredStopAtLevel=1</argLine>
          <properties>
            <!-- Classes that mostly wait say that they may run at the same time. The other classes run one after another.
                 A failed test keeps its folder, which has the brokers' logs. -->
            <configurationParameters>
              junit.jupiter.testclass.order.default = io.gokafka.distribution.SharedClustersLast
              junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.mode.default = same_thread
              junit.jupiter.execution.parallel.mode.classes.default = same_thread
              junit.jupiter.execution.parallel.config.executor-service = WORKER_THREAD_POOL
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = ${image.test-threads}
              junit.jupiter.tempdir.cleanup.mode.default = ON_SUCCESS
            </configurationParameters>
          </properties>
          <systemPropertyVariables>
            <gokafka.image>${project.build.directory}/gokafka</gokafka.image>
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

  <profiles>
    <profile>
      <id>image-tests</id>
      <activation>
        <property>
          <name>!image.only</name>
        </property>
      </activation>
      <properties>
        <image.javadoc>false</image.javadoc>
      </properties>
      <dependencies>
        <dependency>
          <groupId>io.gokafka</groupId>
          <artifactId>gokafka-kit</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- Tests drive the image with Kafka's own client. -->
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-clients</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- Plugin authors compile against the contracts, so ReleasedIT guards their signatures. -->
        <dependency>
          <groupId>io.gokafka</groupId>
          <artifactId>gokafka-tck</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- Nothing on the class path: these come first in the build, as the tests run what is in their target/lib. -->
        <dependency>
          <groupId>io.gokafka</groupId>
          <artifactId>gokafka-it-kafka-2.8</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>io.gokafka</groupId>
          <artifactId>gokafka-it-kafka-tools</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
