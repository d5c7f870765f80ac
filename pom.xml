<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.gokafka</groupId>
  <artifactId>gokafka</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>gokafka</name>
  <description>A replicated log broker: a partition is one Raft group, and its Raft log is its commit log.</description>

  <licenses>
    <license>
      <name>MIT</name>
      <url>https://opensource.org/license/mit</url>
    </license>
  </licenses>

  <modules>
    <module>modules/api</module>
    <module>modules/common</module>
    <module>modules/testing/faulty-disk</module>
    <module>modules/compression</module>
    <module>modules/testing/tck</module>
    <module>modules/storage-file</module>
    <module>modules/storage-rocksdb</module>
    <module>modules/objects-file</module>
    <module>modules/objects-s3</module>
    <module>modules/raft</module>
    <module>modules/jgroups-raft-jpms</module>
    <module>modules/consensus-jgroups</module>
    <module>modules/transport-grpc-proto</module>
    <module>modules/transport-grpc</module>
    <module>modules/transport-kafka</module>
    <module>modules/client</module>
    <module>modules/console</module>
    <module>modules/schema-formats</module>
    <module>modules/support</module>
    <module>modules/http</module>
    <module>modules/kernel</module>
    <module>modules/coordinator</module>
    <module>modules/features</module>
    <module>modules/broker</module>
    <module>modules/cli</module>
    <module>distribution</module>
  </modules>

  <!-- Every version of the build stands here; docs/development/dependencies.md gives the reason for each. -->
  <properties>
    <jdk.release>25</jdk.release>
    <maven.required>3.10.0</maven.required>

    <!-- Shipped. -->
    <jgroups.version>5.5.9.Final</jgroups.version>
    <jgroups-raft.version>1.1.6.Final</jgroups-raft.version>
    <grpc.version>1.86.0</grpc.version>
    <netty.version>4.2.22.Final</netty.version>
    <protobuf.version>4.37.1</protobuf.version>
    <kafka.version>4.4.0</kafka.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <zstd.version>1.6.0-3</zstd.version>
    <lz4.version>1.17.1</lz4.version>
    <snappy.version>1.1.10.13</snappy.version>
    <slf4j.version>2.0.20</slf4j.version>
    <re2j.version>1.9</re2j.version>
    <nimbus.version>10.11.2</nimbus.version>
    <!-- A parent POM of 12.1.17 does not resolve. -->
    <jetty.version>12.1.16</jetty.version>
    <commons-io.version>2.22.0</commons-io.version>
    <gson.version>2.15.0</gson.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <avro.version>1.12.2</avro.version>
    <jackson.version>2.23.1</jackson.version>
    <!-- The newest one for Jackson 2, which Avro needs. -->
    <json-schema-validator.version>2.0.8</json-schema-validator.version>
    <!-- The version that grpc ${grpc.version} brings. -->
    <google-protos.version>2.64.1</google-protos.version>
    <!-- modules/console/preact.sh sets this version, and brings the files. -->
    <preact.version>11.3.0</preact.version>
    <htm.version>3.1.1</htm.version>
    <jcommander.version>3.0</jcommander.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>

    <!-- Checks and tests; never shipped. -->
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <jmh.version>1.37</jmh.version>
    <error-prone.version>2.54.0</error-prone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <mockito.version>5.25.0</mockito.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <!-- The old client under test. -->
    <kafka-old.version>2.8.2</kafka-old.version>
    <!-- The version that kafka-streams ${kafka.version} is compiled against. -->
    <streams-rocksdb.version>10.1.3</streams-rocksdb.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>

    <!-- Maven plugins. -->
    <clean-plugin.version>3.5.0</clean-plugin.version>
    <compiler-plugin.version>3.16.0</compiler-plugin.version>
    <dependency-plugin.version>3.11.0</dependency-plugin.version>
    <deploy-plugin.version>3.2.0</deploy-plugin.version>
    <enforcer-plugin.version>3.8.0</enforcer-plugin.version>
    <exec-plugin.version>3.8.1</exec-plugin.version>
    <install-plugin.version>3.2.0</install-plugin.version>
    <jar-plugin.version>3.5.1</jar-plugin.version>
    <javadoc-plugin.version>3.12.0</javadoc-plugin.version>
    <moditect-plugin.version>1.3.0.Final</moditect-plugin.version>
    <pitest.version>1.30.2</pitest.version>
    <pitest-junit.version>1.2.3</pitest-junit.version>
    <protobuf-plugin.version>5.1.14</protobuf-plugin.version>
    <resources-plugin.version>3.5.0</resources-plugin.version>
    <source-plugin.version>3.5.0</source-plugin.version>
    <spotless-plugin.version>3.12.0</spotless-plugin.version>
    <surefire.version>3.7.0</surefire.version>

    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2025-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>${jdk.release}</maven.compiler.release>

    <!-- Tests with these JUnit tags are left to the profiles of the same names. docs/development/testing.md describes the tiers. -->
    <excludedGroups>slow,ci,long</excludedGroups>
    <!-- The output of a class goes to target/*-reports/CLASS-output.txt. mvnw prints the output of a failed test. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- Whether the image gets the AOT caches, the shells' completions and an archive. These take over a minute. -->
    <image.complete>false</image.complete>
    <!-- How many image tests run at once. CI's tests are light enough for a third; the long ones would starve each other's brokers. -->
    <image.test-threads>2</image.test-threads>
    <!-- Builds only the jars, as the linters need. -->
    <image.skip>false</image.skip>
    <!-- The profile "long" makes all repetitions instead. -->
    <test.repetitions>"@${maven.multiModuleProjectDirectory}/.mvn/short-run.args"</test.repetitions>
    <!-- Only the long tests last until the optimising compiler has paid for its CPU time. -->
    <test.compilers>-XX:TieredStopAtLevel=1</test.compilers>
    <!-- Tests name files with letters beyond ASCII, and a machine may have no locale set. -->
    <test.locale>C.UTF-8</test.locale>
    <test.jvm>-Xmx1g -XX:+UseSerialGC ${test.compilers} ${test.repetitions} -Djava.net.preferIPv4Stack=true --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow "-Djava.util.logging.config.file=${maven.multiModuleProjectDirectory}/.mvn/test-logging.properties"</test.jvm>

    <!--
      Left out of -Xlint:all:
        requires-automatic, requires-transitive-automatic   jgroups, grpc and jcommander have no descriptor
        processing                                           no annotation processor claims JUnit's annotations
        classfile                                            annotations that third-party classes were compiled with
                                                             and do not ship
    -->
    <lint>-Xlint:all,-requires-automatic,-requires-transitive-automatic,-processing,-classfile</lint>

    <!--
      Error Prone's warnings are errors too, but for these:
        StringSplitter     asks for Guava's Splitter, and there is no Guava here
        AddressSelection   asks for all addresses of a name; a listener binds, and a client dials, the one it is told
        ArrayRecordComponent   records carry bytes that are shared on purpose; their Javadoc says so
        AvoidCommonTypeNames   Record is the field's own word for what a log holds
    -->
    <error-prone.off>-Xep:StringSplitter:OFF -Xep:ArrayRecordComponent:OFF -Xep:AvoidCommonTypeNames:OFF -Xep:AddressSelection:OFF</error-prone.off>
    <!-- What a single module tells Error Prone besides. -->
    <error-prone.module/>
    <lint.module/>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jgroups</groupId>
        <artifactId>jgroups</artifactId>
        <version>${jgroups.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jgroups</groupId>
        <artifactId>jgroups-raft</artifactId>
        <version>${jgroups-raft.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdb.version}</version>
      </dependency>
      <!-- A codec only: nothing here decompresses, signs in or logs through it. -->
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-clients</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <!-- What Jetty and kafka-clients log goes where the broker's own lines go; without a provider, slf4j complains on stderr. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-jdk14</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jcommander</groupId>
        <artifactId>jcommander</artifactId>
        <version>${jcommander.version}</version>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml-engine.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.nimbusds</groupId>
        <artifactId>nimbus-jose-jwt</artifactId>
        <version>${nimbus.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>${gson.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>

      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-common</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-faulty-disk</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-tck</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-storage-file</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-compression</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-storage-rocksdb</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-objects-file</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-objects-s3</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-kit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-storage-faulty</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-jgroups-raft-jpms</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-raft</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-consensus-jgroups</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-transport-grpc-proto</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-transport-grpc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-transport-kafka</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-schema-formats</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-console</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-kernel</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-kernel</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-support</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-http</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-coordinator</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-contract</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-schema</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-schedule</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-validation</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-prefix</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-transaction</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-group</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-share</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-balance</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-links</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-backups</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-tiering</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-feature-management</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-broker</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.gokafka</groupId>
        <artifactId>gokafka-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- Provided: read by NullAway, never shipped. Modules say "requires static org.jspecify". -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${clean-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${resources-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>${install-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>${deploy-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${jar-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>${exec-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.moditect</groupId>
          <artifactId>moditect-maven-plugin</artifactId>
          <version>${moditect-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>${protobuf-plugin.version}</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${compiler-plugin.version}</version>
          <configuration>
            <parameters>true</parameters>
          </configuration>
          <executions>
            <execution>
              <!-- Tests run on the class path (see surefire), so they are compiled on it. -->
              <id>default-testCompile</id>
              <configuration>
                <useModulePath>false</useModulePath>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <!-- Automatic modules and test fixtures mix badly on the module path; the image tests cover modules. -->
            <useModulePath>false</useModulePath>
            <argLine>${test.jvm}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <environmentVariables>
              <LC_ALL>${test.locale}</LC_ALL>
            </environmentVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <useModulePath>false</useModulePath>
            <argLine>${test.jvm}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <environmentVariables>
              <LC_ALL>${test.locale}</LC_ALL>
            </environmentVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>${dependency-plugin.version}</version>
          <executions>
            <execution>
              <!--
                A plugin module lists this Maven plugin, and gets target/plugin.path: the jars that its folder in the
                image holds beside its own. Left out is what the boot layer has already: a name in both is an error.
              -->
              <id>plugin-path</id>
              <phase>package</phase>
              <goals>
                <goal>build-classpath</goal>
              </goals>
              <configuration>
                <includeScope>runtime</includeScope>
                <excludeArtifactIds>gokafka-api,gokafka-common,commons-io</excludeArtifactIds>
                <outputFile>${project.build.directory}/plugin.path</outputFile>
                <pathSeparator>:</pathSeparator>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${enforcer-plugin.version}</version>
        <executions>
          <execution>
            <id>tools</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[${jdk.release},)</version>
                  <message>gokafka needs a JDK ${jdk.release} or newer: run ./mvnw, which looks for one.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[${maven.required},)</version>
                  <message>gokafka needs Maven ${maven.required} or newer: run ./mvnw, which fetches it.</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- "spotless:apply" fixes, and ".ci/run format" checks. -->
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>${spotless-plugin.version}</version>
        <configuration>
          <java>
            <includes>
              <include>src/main/java/**/*.java</include>
              <include>src/test/java/**/*.java</include>
            </includes>
            <palantirJavaFormat>
              <version>${palantir-java-format.version}</version>
            </palantirJavaFormat>
            <removeUnusedImports/>
            <formatAnnotations/>
          </java>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Whatever is no part of the image; in each build without -Dimage.only. -->
    <profile>
      <id>instruments</id>
      <activation>
        <property>
          <name>!image.only</name>
        </property>
      </activation>
      <modules>
        <module>modules/testing/test-broker</module>
        <module>modules/testing/test-image</module>
        <module>modules/testing/test</module>
        <module>modules/testing/kit</module>
        <module>verification/it-kafka-2.8</module>
        <module>verification/it-kafka-tools</module>
        <module>verification/storage-faulty</module>
        <module>verification/pipeline</module>
        <module>verification/harness</module>
        <module>verification/simulation</module>
        <module>verification/fuzz</module>
        <module>benchmarks/harness</module>
        <module>benchmarks/jmh</module>
      </modules>
    </profile>

    <!-- What ".ci/run lint" runs: javac's warnings, Error Prone and NullAway. -->
    <profile>
      <id>lint</id>
      <properties>
        <!-- After a failure, ".ci/run lint" overrides these to list all other findings. -->
        <lint.strict>-Werror</lint.strict>
        <lint.error-prone/>
        <lint.nullaway>ERROR</lint.nullaway>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <showWarnings>true</showWarnings>
                <compilerArgs>
                  <arg>${lint}${lint.module}</arg>
                  <arg>${lint.strict}</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode ${lint.error-prone} ${error-prone.off} ${error-prone.module} -Xep:NullAway:${lint.nullaway} -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true -XepOpt:NullAway:ExcludedFieldAnnotations=org.junit.jupiter.api.io.TempDir,com.beust.jcommander.Parameter,com.beust.jcommander.ParametersDelegate</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${error-prone.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>${nullaway.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!-- -Pkafka-tests: the adapter for Apache Kafka's own tests, whose jars no other build needs. -->
    <profile>
      <id>kafka-tests</id>
      <modules>
        <module>verification/kafka-tests</module>
      </modules>
    </profile>

    <!-- -Pslow: also the tests with the tag "slow". A CI service runs those tests by itself. -->
    <profile>
      <id>slow</id>
      <activation>
        <property>
          <name>env.CI</name>
        </property>
      </activation>
      <properties>
        <excludedGroups>ci,long</excludedGroups>
      </properties>
    </profile>

    <!-- -Pci: what CI runs: also the tests with the tags "slow" and "ci", on the complete image. -->
    <profile>
      <id>ci</id>
      <properties>
        <excludedGroups>long</excludedGroups>
        <image.test-threads>3</image.test-threads>
        <image.complete>true</image.complete>
      </properties>
    </profile>

    <!-- -Plong: the tests of all tiers, with all repetitions. With -Dgroups=long, only the tests with the tag "long". -->
    <profile>
      <id>long</id>
      <properties>
        <excludedGroups/>
        <test.compilers/>
        <test.repetitions/>
        <!-- Long tests print their measurements. -->
        <maven.test.redirectTestOutputToFile>false</maven.test.redirectTestOutputToFile>
        <image.complete>true</image.complete>
      </properties>
    </profile>

    <!-- -Pmutations: PIT changes the classes of -DtargetClasses, and reports the changes that no test notices. See docs/development/testing.md. -->
    <profile>
      <id>mutations</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest.version}</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit.version}</version>
              </dependency>
            </dependencies>
            <configuration>
              <failWhenNoMutations>false</failWhenNoMutations>
              <outputFormats>HTML,CSV</outputFormats>
            </configuration>
            <executions>
              <execution>
                <id>mutations</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- -Dimage.only: the complete image and its archive, without tests. -->
    <profile>
      <id>image-only</id>
      <activation>
        <property>
          <name>image.only</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <image.complete>true</image.complete>
      </properties>
    </profile>

    <!--
      What plugin authors get, with sources and Javadoc:
        ./mvnw -Ppublish -pl modules/testing/tck -am -DskipTests deploy -DaltDeploymentRepository=ID::URL
    -->
    <profile>
      <id>publish</id>
      <modules>
        <module>modules/testing/test-broker</module>
        <module>modules/testing/test-image</module>
        <module>modules/testing/test</module>
      </modules>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>${source-plugin.version}</version>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>${javadoc-plugin.version}</version>
            <configuration>
              <!-- Whether each comment has a @param is not what makes it good; what is wrong in it fails. -->
              <doclint>all,-missing</doclint>
              <failOnWarnings>true</failOnWarnings>
              <notimestamp>true</notimestamp>
            </configuration>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
