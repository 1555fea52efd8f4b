<?xml version="1.0"?>
<!DOCTYPE suppressions PUBLIC "-//Checkstyle//DTD SuppressionFilter Configuration 1.2//EN" "https://checkstyle.org/dtds/suppressions_1_2.dtd">
<suppressions>
  <!-- A test class's name says what it tests. -->
  <suppress checks="MissingJavadocType" files="/src/test/java/"/>
  <!-- Known violations in tests, by rule and file. Remove entries as they are fixed; add none. -->
  <suppress checks="MethodLength" files="(?x)/src/test/java/io/rvi/(
    bench/history/CheckerTest)\.java$"/>
  <suppress checks="MissingJavadocMethod" files="(?x)/src/test/java/io/rvi/(
    bench/cli/TakenPorts | bench/finding/FlawedBackends)\.java$"/>
  <suppress checks="ParameterNumber" files="(?x)/src/test/java/io/rvi/(
    bench/model/ModelTest)\.java$"/>
</suppressions>
