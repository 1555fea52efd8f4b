<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.rvi</groupId><artifactId>reference-impl</artifactId><version>2.0.0</version></parent>
  <artifactId>reference-etcd</artifactId>
  <name>rvi reference-etcd</name>

  <properties>
    <!-- The versions that jetcd was built with. -->
    <grpc.version>1.82.0</grpc.version>
    <protobuf.version>3.25.8</protobuf.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- gRPC and Guava disagree on this one. -->
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.48.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.etcd</groupId><artifactId>jetcd-grpc</artifactId><version>0.8.7</version>
      <exclusions>
        <exclusion><groupId>io.vertx</groupId><artifactId>*</artifactId></exclusion>
        <!-- The stubs do not log, and SLF4J would warn that it has no provider. -->
        <exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId><version>${grpc.version}</version></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId><version>${grpc.version}</version></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId><version>${grpc.version}</version></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
  </dependencies>
</project>
