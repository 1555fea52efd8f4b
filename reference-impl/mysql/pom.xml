<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.rvi</groupId><artifactId>reference-impl</artifactId><version>2.0.0</version></parent>
  <artifactId>reference-mysql</artifactId>
  <name>rvi reference-mysql</name>

  <dependencies>
    <!-- Under the GPL, so the distribution leaves it out. MysqlBackend.DRIVER names the same version. -->
    <dependency>
      <groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><version>9.6.0</version><scope>runtime</scope>
      <exclusions>
        <!-- Only for the X protocol. -->
        <exclusion><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
