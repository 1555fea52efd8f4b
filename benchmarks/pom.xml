<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.rvi</groupId><artifactId>rvi-parent</artifactId><version>2.0.0</version></parent>
  <artifactId>benchmarks</artifactId>
  <name>rvi benchmarks</name>

  <dependencies>
    <dependency><groupId>io.rvi</groupId><artifactId>common-api</artifactId></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-lab</artifactId></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-core</artifactId></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-experiments</artifactId></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-tools</artifactId></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>isr-impl</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>raft-impl</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>reference-core</artifactId><scope>runtime</scope></dependency>
    <!-- For backend ratis. The metrics must follow raft-impl, because Ratis takes the first metrics that it finds. -->
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <!-- javac warns about the annotations on ZooKeeperServer unless it can read them. -->
    <dependency><groupId>com.github.spotbugs</groupId><artifactId>spotbugs-annotations</artifactId><scope>test</scope></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>common-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-lab</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-experiments</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-tools</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chromium-driver</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-remote-driver</artifactId><scope>test</scope></dependency>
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
          <!-- The modules below need these, and only tests use them here. Test scope would drop
               them from the merged jar. -->
          <ignoredDependencies>
            <d>org.apache.commons:commons-math3</d>
            <d>org.apache.zookeeper:zookeeper</d>
            <d>org.apache.zookeeper:zookeeper-jute</d>
            <d>org.hdrhistogram:HdrHistogram</d>
            <d>org.jsoup:jsoup</d>
            <d>org.snakeyaml:snakeyaml-engine</d>
          </ignoredDependencies>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <!-- One jar with everything, to be run alone: target/benchmarks.jar. -->
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <finalName>benchmarks</finalName>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>io.rvi.bench.cli.BenchmarksMain</mainClass>
                  <manifestEntries>
                    <Multi-Release>true</Multi-Release>
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                  </manifestEntries>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer"/>
              </transformers>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <!-- What speaks of a jar that is no longer whole: signatures, module names.
                         pom.properties stay: a bundle names the version of every library. -->
                    <exclude>META-INF/maven/**/pom.xml</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/DEPENDENCIES</exclude>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>module-info.class</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Has other libraries inside, in versions of its own: Netty 4.1 beside the 4.2 that
                       the ISR backend uses. Else a bundle would name those. -->
                  <artifact>org.apache.ratis:ratis-thirdparty-misc</artifact>
                  <excludes>
                    <exclude>META-INF/maven/com.google.*/**</exclude>
                    <exclude>META-INF/maven/io.*/**</exclude>
                    <exclude>META-INF/maven/org.jctools/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Backend raft must find only its own metrics. Backend ratis finds none, and
                       Ratis then loads these by name. -->
                  <artifact>org.apache.ratis:ratis-metrics-default</artifact>
                  <excludes><exclude>META-INF/services/**</exclude></excludes>
                </filter>
                <filter>
                  <artifact>io.netty:netty-common</artifact>
                  <excludes><exclude>META-INF/maven/org.jctools/**</exclude></excludes>
                </filter>
                <filter>
                  <artifact>org.apache.curator:curator-client</artifact>
                  <excludes><exclude>META-INF/maven/com.google.guava/**</exclude></excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <!-- Adapts the manual's links to the archive, which has no sources and keeps the bundles in published/. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.1.0</version>
        <executions>
          <execution>
            <id>manual</id>
            <phase>${archive.phase}</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/manual"/>
                <copy todir="${project.build.directory}/manual" encoding="UTF-8">
                  <fileset dir="${project.basedir}/.." includes="README.md CHANGELOG.md CONTRIBUTING.md docs/**/*.md"/>
                  <filterchain>
                    <tokenfilter>
                      <replaceregex flags="g" pattern="\[([^\]]+)\]\((?:\.\./)*results/reproduce\)" replace="\1 (in the source tree)"/>
                      <replaceregex flags="g" pattern="(\[|(?:\]\(|src(?:set)?=&quot;)(?:\.\./)*)results/(?:README\.md[^)\]]*)?" replace="\1published/"/>
                      <replaceregex flags="g" replace="\1 (`\2` in the source tree)"
                          pattern="\[([^\]]+)\]\((?:\.\./)*(?!benchmarks/src/main/resources/examples)((?:\.ci|benchmarks|common-api|\w+-impl)/[^)]+)\)"/>
                      <replacestring from="benchmarks/target/benchmarks.jar" to="lib/benchmarks.jar"/>
                    </tokenfilter>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.7.1</version>
        <executions>
          <execution>
            <phase>${archive.phase}</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>src/assembly/distribution.xml</descriptor></descriptors>
              <finalName>rvi-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Only orders the build: tests and the archive use these modules' jars, never as a class path.
           The launcher skips them, so that the default run fetches none of their libraries. -->
      <id>reference</id>
      <activation><property><name>!reference.skip</name></property></activation>
      <dependencies>
        <!-- The exception: the tests of attach administer their brokers with Kafka's own client. -->
        <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version><scope>test</scope></dependency>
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
    </profile>
    <profile><id>benchmarks-only</id><properties><skipTests>false</skipTests></properties></profile>
  </profiles>
</project>
