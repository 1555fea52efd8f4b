<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.rvi</groupId><artifactId>rvi-parent</artifactId><version>0.5.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>benchmarks-analysis</artifactId>
  <name>rvi benchmarks: analysis</name>
  <description>Plans, result bundles, figures and reports. It starts no cluster.</description>

  <dependencies>
    <dependency><groupId>io.rvi</groupId><artifactId>common-api</artifactId></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-lab</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId></dependency>
    <dependency><groupId>org.jsoup</groupId><artifactId>jsoup</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId></dependency>
  </dependencies>
</project>
