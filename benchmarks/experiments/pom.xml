<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.rvi</groupId><artifactId>rvi-parent</artifactId><version>2.0.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>benchmarks-experiments</artifactId>
  <name>rvi benchmarks: experiments</name>
  <description>One package per experiment, with its keys, trials and figures.</description>

  <dependencies>
    <dependency><groupId>io.rvi</groupId><artifactId>common-api</artifactId></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-lab</artifactId></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-core</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>common-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-lab</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- Tests start real clusters, and a Cell declares no protocol if its backend is absent. -->
    <dependency><groupId>io.rvi</groupId><artifactId>isr-impl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>raft-impl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>reference-core</artifactId><scope>test</scope></dependency>
    <!-- For backend ratis. The metrics must follow raft-impl, because Ratis takes the first metrics that it finds. -->
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><scope>test</scope></dependency>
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
          <!-- Only tests use these here, but test scope would hide them from the modules above. -->
          <ignoredDependencies>
            <d>org.hdrhistogram:HdrHistogram</d>
            <d>org.jsoup:jsoup</d>
          </ignoredDependencies>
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
