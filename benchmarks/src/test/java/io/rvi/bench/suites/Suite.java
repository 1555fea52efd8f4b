package io.rvi.bench.suites;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.xml.sax.InputSource;

/** The tests that one command runs, as the filter that Surefire gives to JUnit. */
record Suite(String name, PostDiscoveryFilter filter) {
  /** The name of the suite that {@code mvn verify} runs. */
  static final String VERIFY = "verify";

  /** Reads the default suite from a checkout's POM, and the others from {@code .ci/suites}. */
  static List<Suite> all(Path root) throws IOException, XPathExpressionException {
    String excluded =
        XPathFactory.newInstance()
            .newXPath()
            .evaluate(
                "/*/*[local-name()='properties']/*[local-name()='tests.excludedGroups']",
                new InputSource(root.resolve("pom.xml").toUri().toString()));
    List<Suite> suites = new ArrayList<>();
    suites.add(new Suite(VERIFY, TagFilter.excludeTags(excluded.split(",", -1))));
    for (String line : Files.readAllLines(root.resolve(".ci/suites"))) {
      if (!line.isBlank() && !line.startsWith("#")) {
        String[] columns = line.split(" +", 2);
        suites.add(new Suite(columns[0], TagFilter.includeTags(columns[1])));
      }
    }
    return suites;
  }

  boolean selects(Set<String> tags) {
    TestDescriptor test =
        new EngineDescriptor(UniqueId.forEngine("suites"), "a test") {
          @Override
          public Set<TestTag> getTags() {
            return tags.stream().map(TestTag::create).collect(Collectors.toSet());
          }
        };
    return filter.apply(test).included();
  }
}
