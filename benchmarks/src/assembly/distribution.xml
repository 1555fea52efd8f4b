<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>distribution</id>
  <formats><format>tar.gz</format></formats>
  <files>
    <file><source>../rvi</source><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode></file>
    <!-- The manual and stored reports write their commands as ./rvi. -->
    <file><source>../rvi</source><fileMode>0755</fileMode></file>
    <file><source>${project.build.directory}/benchmarks.jar</source><outputDirectory>lib</outputDirectory></file>
    <file><source>${project.build.directory}/licenses/THIRD-PARTY.txt</source><outputDirectory>licenses</outputDirectory></file>
    <!-- These backends' jars are not merged, so each keeps its own notices. -->
    <file><source>../reference-impl/kafka/target/licenses/THIRD-PARTY.txt</source><outputDirectory>licenses</outputDirectory><destName>THIRD-PARTY-kafka.txt</destName></file>
    <file><source>../reference-impl/etcd/target/licenses/THIRD-PARTY.txt</source><outputDirectory>licenses</outputDirectory><destName>THIRD-PARTY-etcd.txt</destName></file>
    <!-- Its jar has no copy of the licence. -->
    <file><source>src/assembly/ASM-LICENSE</source><outputDirectory>licenses/asm</outputDirectory></file>
    <file><source>../LICENSE</source></file>
    <file><source>../CITATION.cff</source></file>
  </files>
  <fileSets>
    <fileSet><directory>src/main/resources/examples</directory><outputDirectory>examples</outputDirectory></fileSet>
    <!-- Where the commands in the help and the manual look for them. -->
    <fileSet><directory>src/main/resources/examples</directory><outputDirectory>benchmarks/src/main/resources/examples</outputDirectory></fileSet>
    <fileSet><directory>kubernetes</directory><outputDirectory>kubernetes</outputDirectory></fileSet>
    <fileSet><directory>../docs</directory><outputDirectory>docs</outputDirectory><excludes><exclude>**/*.md</exclude><exclude>**/target/**</exclude></excludes></fileSet>
    <fileSet><directory>${project.build.directory}/manual</directory><outputDirectory/></fileSet>
    <!-- The published bundles, whole, because cite and review check every file. Naming the current ones keeps out a developer's own.
         They are not in results/, where a user's runs from this directory would pass for published ones. -->
    <fileSet>
      <directory>../results</directory><outputDirectory>published</outputDirectory>
      <includes>
        <include>PUBLISHED</include>
        <include>README.md</include>
        <include>index.json</include>
        <include>index.html</include>
        <include>reports/**</include>
        <include>20270101T003230Z-1d65b61e/**</include>
        <include>20270103T093156Z-d551d7ca/**</include>
        <include>20270103T131855Z-278e7827/**</include>
        <include>20270104T024002Z-ec60d2ef/**</include>
        <include>20270104T054304Z-2ecd843e/**</include>
        <include>20270104T062716Z-7f1ba198/**</include>
        <include>20270105T025610Z-39af2df4/**</include>
        <include>20270105T075009Z-b37340be/**</include>
        <include>20270108T151330Z-1212c049/**</include>
        <include>20270108T153130Z-fdb85211/**</include>
        <include>20270108T162939Z-56eaafb9/**</include>
        <include>20270108T184019Z-013422e8/**</include>
        <include>20270108T191728Z-fb4b35d6/**</include>
      </includes>
    </fileSet>
    <fileSet><directory>../reference-impl/kafka/target/backend</directory><outputDirectory>lib/kafka</outputDirectory></fileSet>
    <fileSet><directory>../reference-impl/etcd/target/backend</directory><outputDirectory>lib/etcd</outputDirectory></fileSet>
    <!-- Without the JDBC driver, which is under the GPL. -->
    <fileSet>
      <directory>../reference-impl/mysql/target/backend</directory><outputDirectory>lib/mysql</outputDirectory>
      <includes><include>reference-mysql-*.jar</include></includes>
    </fileSet>
  </fileSets>
  <dependencySets>
    <!-- To compile another backend against. -->
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <includes><include>io.rvi:common-api</include></includes>
    </dependencySet>
    <!-- In the merged jar, these files would overwrite each other. -->
    <dependencySet>
      <outputDirectory>licenses/${artifact.artifactId}</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <unpack>true</unpack>
      <unpackOptions>
        <includes>
          <include>**/*LICENSE*</include>
          <include>**/*NOTICE*</include>
          <include>META-INF/AL2.0</include>
          <include>META-INF/LGPL2.1</include>
        </includes>
      </unpackOptions>
    </dependencySet>
  </dependencySets>
</assembly>
