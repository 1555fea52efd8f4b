package io.rvi.bench.suites;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasAnnotations;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchIgnore;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Tags;
import org.junit.platform.commons.annotation.Testable;

/**
 * A test method or architecture rule, read from class files. JUnit's own discovery would need every
 * module's class path, and would not report the classes that Surefire never passes to it.
 *
 * @param owner the name of the class that runs the test, which may have inherited it
 * @param tags the test's own tags, and those of its enclosing classes and their superclasses
 */
record DeclaredCase(String owner, String name, Set<String> tags) {
  /** Returns the tests that a class runs. Those of a nested part belong to its outer class. */
  static Stream<DeclaredCase> runBy(JavaClass type) {
    // A private class is a fixture, such as a part of the contract suite that a test calls itself.
    boolean runsNone =
        type.isAnnotatedWith(Nested.class)
            || type.getModifiers().contains(JavaModifier.ABSTRACT)
            || type.getModifiers().contains(JavaModifier.PRIVATE);
    return runsNone ? Stream.of() : within(type.getName(), type, Set.of());
  }

  /** Returns the names of the tests that a class declares, whether or not any class runs them. */
  static Stream<String> declaredBy(JavaClass type) {
    return type.getMembers().stream().filter(DeclaredCase::isTest).map(JavaMember::getFullName);
  }

  private static Stream<DeclaredCase> within(
      String owner, JavaClass type, Set<String> enclosingTags) {
    List<JavaClass> hierarchy = type.getClassHierarchy();
    Set<String> tags = union(enclosingTags, hierarchy.stream().flatMap(DeclaredCase::tagsOf));
    Stream<DeclaredCase> own =
        type.getAllMembers().stream()
            .filter(test -> isTest(test) && isEnabled(test, type))
            .map(test -> new DeclaredCase(owner, test.getFullName(), union(tags, tagsOf(test))));
    Stream<DeclaredCase> nested =
        hierarchy.stream()
            .flatMap(outer -> outer.getPackage().getClasses().stream())
            .distinct()
            .filter(inner -> inner.isAnnotatedWith(Nested.class))
            .filter(inner -> hierarchy.contains(inner.getEnclosingClass().orElseThrow()))
            .flatMap(inner -> within(owner, inner, tags));
    return Stream.concat(own, nested);
  }

  private static boolean isTest(JavaMember member) {
    return member.isMetaAnnotatedWith(Testable.class) || member.isAnnotatedWith(ArchTest.class);
  }

  private static boolean isEnabled(JavaMember test, JavaClass type) {
    return Stream.<HasAnnotations<?>>of(test, type)
            .noneMatch(
                one -> one.isAnnotatedWith(Disabled.class) || one.isAnnotatedWith(ArchIgnore.class))
        && (type.isAnnotatedWith(AnalyzeClasses.class) || !test.isAnnotatedWith(ArchTest.class));
  }

  private static Stream<String> tagsOf(HasAnnotations<?> element) {
    Stream<Tag> tags =
        Stream.concat(
            element.tryGetAnnotationOfType(Tag.class).stream(),
            element.tryGetAnnotationOfType(Tags.class).stream()
                .flatMap(several -> Arrays.stream(several.value())));
    return Stream.concat(
        tags.map(Tag::value),
        element.tryGetAnnotationOfType(ArchTag.class).stream().map(ArchTag::value));
  }

  private static Set<String> union(Set<String> tags, Stream<String> more) {
    return Stream.concat(tags.stream(), more).collect(Collectors.toSet());
  }
}
