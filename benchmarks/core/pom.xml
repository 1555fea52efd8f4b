<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.rvi</groupId><artifactId>rvi-parent</artifactId><version>2.0.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>benchmarks-core</artifactId>
  <name>rvi benchmarks: core</name>
  <description>Plans, settings, shared trials, bundles, figures and renderers.</description>

  <dependencies>
    <dependency><groupId>io.rvi</groupId><artifactId>common-api</artifactId></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-lab</artifactId></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency><groupId>org.jsoup</groupId><artifactId>jsoup</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>common-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-lab</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><scope>test</scope></dependency>
    <!-- Tests start real clusters, and a Cell declares no protocol if its backend is absent. -->
    <dependency><groupId>io.rvi</groupId><artifactId>isr-impl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>raft-impl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>reference-core</artifactId><scope>test</scope></dependency>
    <!-- For backend ratis. -->
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <ignoredUsedUndeclaredDependencies combine.children="append">
            <!-- Carries a copy of the JSpecify annotations; nothing of Ratis is used here. -->
            <d>org.apache.ratis:ratis-thirdparty-misc</d>
          </ignoredUsedUndeclaredDependencies>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- Fixtures for the tests of later modules, which resolve it even under maven.test.skip. -->
          <execution>
            <goals><goal>test-jar</goal></goals>
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
