<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.rvi</groupId><artifactId>rvi-parent</artifactId><version>2.0.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>reference-core</artifactId>
  <name>rvi reference-core</name>

  <dependencies>
    <dependency><groupId>io.rvi</groupId><artifactId>common-api</artifactId></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-jute</artifactId></dependency>
    <!-- javac warns about the annotations on ZooKeeper's classes unless it can read them. -->
    <dependency><groupId>com.github.spotbugs</groupId><artifactId>spotbugs-annotations</artifactId><scope>provided</scope></dependency>
    <!-- benchmarks supplies Ratis, so that the adapters of the other backends do not inherit it. -->
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-common</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-proto</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-thirdparty-misc</artifactId><scope>provided</scope></dependency>
  </dependencies>
</project>
