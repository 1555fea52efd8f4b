<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.rvi</groupId>
  <artifactId>rvi-parent</artifactId>
  <version>2.0.0</version>
  <packaging>pom</packaging>
  <name>rvi: Raft versus ISR</name>
  <description>One replicated-log API, two real replication protocols, measured under the same load and faults.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
      <distribution>repo</distribution>
    </license>
  </licenses>

  <modules>
    <module>common-api</module>
    <module>isr-impl</module>
    <module>raft-impl</module>
    <module>reference-impl</module>
    <module>benchmarks/lab</module>
    <module>benchmarks/core</module>
    <module>benchmarks/backend-tests</module>
    <module>benchmarks/experiments</module>
    <module>benchmarks/tools</module>
    <module>benchmarks</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- Libraries. One version of each; dependencyConvergence holds it. -->
    <netty.version>4.2.21.Final</netty.version>
    <curator.version>5.9.0</curator.version>
    <zookeeper.version>3.9.6</zookeeper.version>
    <ratis.version>3.3.0</ratis.version>
    <ratis.thirdparty.version>1.1.0</ratis.thirdparty.version>
    <jackson.version>3.3.0</jackson.version>
    <snakeyaml-engine.version>3.0.1</snakeyaml-engine.version>
    <picocli.version>4.7.7</picocli.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jmh.version>1.37</jmh.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.7</logback.version>
    <commons-math.version>3.6.1</commons-math.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <selenium.version>4.52.0</selenium.version>
    <jna.version>5.19.1</jna.version>
    <asm.version>9.10.1</asm.version>
    <metrics.version>4.2.40</metrics.version>
    <snappy.version>1.1.10.12</snappy.version>
    <spotbugs-annotations.version>4.0.2</spotbugs-annotations.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <commonmark.version>0.33.0</commonmark.version>
    <kafka.version>4.4.0</kafka.version>
    <jsoup.version>1.24.1</jsoup.version>

    <!-- Checks. Newer Error Prone, google-java-format and Checkstyle need a JDK later than 17. -->
    <errorprone.version>2.42.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <gjf.version>1.28.0</gjf.version>
    <checkstyle.version>12.3.1</checkstyle.version>
    <!-- The profile lint gives these checks a phase. -->
    <lint.sources.phase>none</lint.sources.phase>
    <lint.dependencies.phase>none</lint.dependencies.phase>

    <!-- Tests tagged "slow" take over a second or two, or check the whole program: profile slow.
         Tests tagged "clusters" run whole clusters of processes for many minutes: profile clusters.
         Those tagged "nightly" take longer still: profile nightly.
         .ci/suites assigns them all to the parts of .ci/run. -->
    <tests.groups/>
    <!-- These limits, for a JVM of tests and for one test, only end a hang. No busy machine may reach them. -->
    <tests.seconds>7200</tests.seconds>
    <tests.timeout>15 m</tests.timeout>
    <!-- The profile archive gives the distribution and its licence lists a phase. -->
    <archive.phase>none</archive.phase>
    <tests.forks>2</tests.forks>
    <!-- Whether the parts of a contract suite run at the same time. No other test does. -->
    <tests.parallel>false</tests.parallel>
    <!-- C2 and G1 would take the cores from short tests without paying off. This flag selects the
         serial collector, unless the environment selects another. .mvn/jvm.config does the same.
         The fault suites keep G1, because a long pause looks like a failed node. -->
    <tests.collector>-XX:+NeverActAsServerClassMachine -XX:MetaspaceSize=256m</tests.collector>
    <argLine>-XX:TieredStopAtLevel=1 ${tests.collector}</argLine>
    <tests.excludedGroups>slow,clusters,nightly</tests.excludedGroups>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>io.rvi</groupId><artifactId>common-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.rvi</groupId><artifactId>common-api</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.rvi</groupId><artifactId>isr-impl</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.rvi</groupId><artifactId>raft-impl</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.rvi</groupId><artifactId>reference-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-lab</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-experiments</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-tools</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-lab</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-core</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-experiments</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.rvi</groupId><artifactId>benchmarks-tools</artifactId><version>${project.version}</version><type>test-jar</type></dependency>

      <dependency><groupId>org.apache.curator</groupId><artifactId>curator-framework</artifactId><version>${curator.version}</version></dependency>
      <dependency><groupId>org.apache.curator</groupId><artifactId>curator-client</artifactId><version>${curator.version}</version></dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.version}</version>
        <exclusions>
          <!-- ZooKeeper asks for Netty 4.1, and our BOM does not apply in projects that depend on us. -->
          <exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-jute</artifactId><version>${zookeeper.version}</version></dependency>
      <dependency>
        <groupId>com.github.spotbugs</groupId><artifactId>spotbugs-annotations</artifactId><version>${spotbugs-annotations.version}</version>
        <exclusions><exclusion><groupId>com.google.code.findbugs</groupId><artifactId>jsr305</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>${metrics.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml-engine.version}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server-api</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-common</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-proto</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-api</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-thirdparty-misc</artifactId><version>${ratis.thirdparty.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-core</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-math3</artifactId><version>${commons-math.version}</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>${jna.version}</version></dependency>
      <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><version>${asm.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-api</artifactId><version>${selenium.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chromium-driver</artifactId><version>${selenium.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-remote-driver</artifactId><version>${selenium.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>org.jsoup</groupId><artifactId>jsoup</artifactId><version>${jsoup.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>2.7.0</version>
          <executions>
            <execution>
              <phase>${archive.phase}</phase>
              <goals><goal>add-third-party</goal></goals>
              <configuration>
                <outputDirectory>${project.build.directory}/licenses</outputDirectory>
                <excludedScopes>test,provided</excludedScopes>
                <excludedGroups>io\.rvi</excludedGroups>
                <failOnMissing>true</failOnMissing>
                <force>true</force>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.8,)</version></requireMavenVersion>
                <requireJavaVersion><version>[17,)</version></requireJavaVersion>
                <dependencyConvergence/>
                <banDuplicatePomDependencyVersions/>
                <requirePluginVersions/>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
      <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
      <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <trimStackTrace>false</trimStackTrace>
          <!-- Fault tests log many expected exceptions. Each class's output is in target/surefire-reports. -->
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <!-- A test that hangs is a failure with a name, not a build that never ends. -->
          <forkedProcessTimeoutInSeconds>${tests.seconds}</forkedProcessTimeoutInSeconds>
          <!-- Most of these tests wait for elections and timeouts, not for a core. -->
          <forkCount>${tests.forks}</forkCount>
          <!-- The same on every machine. It also starts the contract suites early. -->
          <runOrder>alphabetical</runOrder>
          <groups>${tests.groups}</groups>
          <excludedGroups>${tests.excludedGroups}</excludedGroups>
          <systemPropertyVariables>
            <!-- JVMs of tests run side by side, and JMH reads this only once. -->
            <jmh.ignoreLock>true</jmh.ignoreLock>
            <!-- Tells ReleasedResults whether this is a run of the quick tests. -->
            <tests.excluded>${tests.excludedGroups}</tests.excluded>
            <!-- No rule looks inside the libraries' types that only a signature names. -->
            <archunit.import.dependencyResolutionProcess.maxIterationsForMemberTypes>0</archunit.import.dependencyResolutionProcess.maxIterationsForMemberTypes>
            <archunit.import.dependencyResolutionProcess.maxIterationsForGenericSignatureTypes>0</archunit.import.dependencyResolutionProcess.maxIterationsForGenericSignatureTypes>
            <junit.jupiter.execution.parallel.enabled>${tests.parallel}</junit.jupiter.execution.parallel.enabled>
            <junit.jupiter.execution.parallel.config.executor-service>worker_thread_pool</junit.jupiter.execution.parallel.config.executor-service>
            <junit.jupiter.execution.parallel.config.strategy>fixed</junit.jupiter.execution.parallel.config.strategy>
            <junit.jupiter.execution.parallel.config.fixed.parallelism>6</junit.jupiter.execution.parallel.config.fixed.parallelism>
            <junit.jupiter.execution.timeout.default>${tests.timeout}</junit.jupiter.execution.timeout.default>
            <junit.jupiter.execution.timeout.thread.mode.default>SEPARATE_THREAD</junit.jupiter.execution.timeout.thread.mode.default>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.14.1</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <googleJavaFormat><version>${gjf.version}</version></googleJavaFormat>
            <removeUnusedImports/>
          </java>
        </configuration>
        <executions>
          <execution><phase>${lint.sources.phase}</phase><goals><goal>check</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <version>3.6.0</version>
        <configuration>
          <checkstyleRules>
            <module name="Checker">
              <module name="SuppressWarningsFilter"/>
              <module name="TreeWalker">
                <module name="SuppressWarningsHolder"/>
                <module name="MethodLength"><property name="max" value="60"/></module>
                <module name="ParameterNumber"><property name="max" value="7"/><property name="ignoreOverriddenMethods" value="true"/><property name="tokens" value="METHOD_DEF"/></module>
                <module name="FinalClass"/>
                <module name="MutableException"/>
                <module name="MissingJavadocPackage"/>
                <module name="MissingJavadocType"><property name="scope" value="package"/></module>
                <!-- A record's Javadoc already covers its compact constructor, and a short method may speak for itself. -->
                <module name="MissingJavadocMethod">
                  <property name="scope" value="public"/>
                  <property name="tokens" value="METHOD_DEF,CTOR_DEF,ANNOTATION_FIELD_DEF"/>
                  <property name="minLineCount" value="2"/>
                </module>
                <module name="JavadocStyle"/>
                <module name="AvoidStarImport"/>
                <module name="ModifierOrder"/>
                <module name="RedundantModifier"/>
                <module name="NestedTryDepth"/>
                <module name="NestedIfDepth"><property name="max" value="2"/></module>
                <module name="TodoComment"><property name="format" value="(TODO|FIXME)(?!\(#\d+\))"/></module>
              </module>
            </module>
          </checkstyleRules>
          <consoleOutput>true</consoleOutput>
          <violationSeverity>warning</violationSeverity>
          <includeTestSourceDirectory>true</includeTestSourceDirectory>
          <suppressionsLocation>${maven.multiModuleProjectDirectory}/.mvn/checkstyle-suppressions.xml</suppressionsLocation>
          <excludeGeneratedSources>true</excludeGeneratedSources>
        </configuration>
        <dependencies>
          <dependency><groupId>com.puppycrawl.tools</groupId><artifactId>checkstyle</artifactId><version>${checkstyle.version}</version></dependency>
        </dependencies>
        <executions>
          <execution><phase>${lint.sources.phase}</phase><goals><goal>check</goal></goals></execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>${lint.dependencies.phase}</phase>
            <goals><goal>analyze-only</goal></goals>
            <configuration>
              <failOnWarning>true</failOnWarning>
              <ignoreNonCompile>true</ignoreNonCompile>
              <ignoredUnusedDeclaredDependencies>
                <d>org.jspecify:jspecify</d>
                <d>org.junit.jupiter:junit-jupiter</d>
                <d>com.tngtech.archunit:archunit-junit6</d>
                <d>org.assertj:assertj-core</d>
              </ignoredUnusedDeclaredDependencies>
              <ignoredUsedUndeclaredDependencies>
                <d>org.junit.jupiter:*</d>
                <d>org.junit.platform:*</d>
                <d>com.tngtech.archunit:*</d>
              </ignoredUsedUndeclaredDependencies>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Spotless, Checkstyle, doclint, Error Prone, NullAway and the check of declared dependencies. -->
      <id>lint</id>
      <activation><property><name>env.RVI_LINT</name><value>true</value></property></activation>
      <properties>
        <lint.sources.phase>validate</lint.sources.phase>
        <lint.dependencies.phase>process-test-classes</lint.dependencies.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <!-- Error Prone sees only what javac compiles, and an unlinted build leaves nothing to compile. -->
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>discard-unlinted-classes</id>
                <phase>initialize</phase>
                <goals><goal>clean</goal></goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>${project.build.directory}</directory>
                      <includes>
                        <include>classes/**</include>
                        <include>test-classes/**</include>
                        <include>generated-*/**</include>
                        <include>maven-status/**</include>
                      </includes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>true</fork>
              <compilerArgs combine.children="append">
                <arg>-Xdoclint:all,-missing</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-(test-)?sources/.* -XepOpt:NullAway:CustomInitializerAnnotations=org.openjdk.jmh.annotations.Setup,org.junit.jupiter.api.BeforeEach -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -Xep:TimeUnitMismatch:ERROR -Xep:JavaTimeDefaultTimeZone:ERROR -Xep:Var:OFF</arg>
                <!-- A forked javac ends before C2 or G1 pays off. -->
                <arg>-J-XX:TieredStopAtLevel=1</arg>
                <arg>-J-XX:+NeverActAsServerClassMachine</arg>
                <arg>-J-XX:MetaspaceSize=256m</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- A build that skips the tests is for installing. A test run does not wait for the archive. -->
      <id>archive</id>
      <activation><property><name>skipTests</name></property></activation>
      <properties><archive.phase>package</archive.phase></properties>
    </profile>
    <profile>
      <id>slow</id>
      <properties>
        <tests.groups>slow</tests.groups>
        <tests.collector/>
        <tests.excludedGroups>clusters,nightly</tests.excludedGroups>
      </properties>
    </profile>
    <profile>
      <id>clusters</id>
      <properties>
        <tests.groups>clusters</tests.groups>
        <tests.collector/>
        <tests.forks>1</tests.forks>
        <tests.excludedGroups>nightly</tests.excludedGroups>
      </properties>
    </profile>
    <profile>
      <id>nightly</id>
      <properties>
        <tests.groups>nightly</tests.groups>
        <tests.forks>1</tests.forks>
        <tests.seconds>36000</tests.seconds>
        <argLine/>
        <tests.excludedGroups/>
      </properties>
    </profile>
    <profile>
      <!-- Tests an earlier build, without compiling it again. -->
      <id>built</id>
      <properties>
        <maven.main.skip>true</maven.main.skip>
        <enforcer.skip>true</enforcer.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration><skip>true</skip></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Runs only the tests of benchmarks and backend-tests, whose own profiles turn them on again. -->
      <id>benchmarks-only</id>
      <properties><skipTests>true</skipTests></properties>
    </profile>
    <profile>
      <!-- Spotless rejects older formatters on JDK 25, and this one does not run on 17. -->
      <id>jdk25</id>
      <activation><jdk>[25,)</jdk></activation>
      <properties><gjf.version>1.30.0</gjf.version></properties>
    </profile>
  </profiles>
</project>
