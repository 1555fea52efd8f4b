<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.rvi</groupId><artifactId>rvi-parent</artifactId><version>2.0.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>backend-tests</artifactId>
  <name>rvi backend tests</name>
  <description>Tests of the backends on clusters of processes, which only the harness's lab can start.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.rvi</groupId><artifactId>common-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>common-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-lab</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-lab</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-core</artifactId><scope>test</scope></dependency>
    <!-- Has the flawed backends that a campaign must expose. -->
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>isr-impl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>raft-impl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>reference-core</artifactId><scope>test</scope></dependency>
    <!-- For backend ratis. The metrics must follow raft-impl, because Ratis takes the first metrics that it finds. -->
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <!-- These only order the build: their servers run from their own jars. -->
    <dependency>
      <groupId>io.rvi</groupId><artifactId>reference-kafka</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.rvi</groupId><artifactId>reference-etcd</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.rvi</groupId><artifactId>reference-mysql</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The module has only tests. -->
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- The class path names target/classes, which does not exist. -->
          <compilerArgs combine.children="append"><arg>-Xlint:-path</arg></compilerArgs>
        </configuration>
        <executions><execution><id>default-compile</id><phase>none</phase></execution></executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <ignoredUsedUndeclaredDependencies combine.children="append">
            <!-- Carries a copy of the JSpecify annotations; nothing of Ratis is used here. -->
            <d>org.apache.ratis:ratis-thirdparty-misc</d>
          </ignoredUsedUndeclaredDependencies>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile><id>benchmarks-only</id><properties><skipTests>false</skipTests></properties></profile>
  </profiles>
</project>
