<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.rvi</groupId><artifactId>rvi-parent</artifactId><version>1.0.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>benchmarks-analysis</artifactId>
  <packaging>pom</packaging>
  <name>rvi benchmarks: relocation of benchmarks-analysis</name>
  <description>Keeps the released coordinates working. It has no code.</description>

  <distributionManagement>
    <relocation>
      <artifactId>benchmarks-tools</artifactId>
      <message>Its classes are in benchmarks-tools and the modules that it depends on.</message>
    </relocation>
  </distributionManagement>
</project>
