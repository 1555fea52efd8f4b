package io.rvi.raft.ratis;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaMember.Predicates.declaredIn;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.constructors;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.rvi.raft", importOptions = ImportOption.DoNotIncludeTests.class)
final class PrivateMembersTest {
  private static final DescribedPredicate<JavaClass> WRAPPERS =
      belongToAnyOf(PrivateField.class, PrivateMethod.class, PrivateConstructor.class);

  /** Each member must be checked again by hand for another release of Ratis. */
  @ArchTest
  static void shouldUseFewMembers(JavaClasses classes) {
    assertThat(classes.get(Members.class).getFields())
        .filteredOn(field -> WRAPPERS.test(field.getRawType()))
        .hasSizeBetween(1, 47);
  }

  /** {@code RatisInternals} checks at startup only what the constructor of Members looks up. */
  @ArchTest
  static final ArchRule ONLY_THE_LIST_OF_MEMBERS_LOOKS_THEM_UP =
      constructors()
          .that()
          .areDeclaredInClassesThat(WRAPPERS)
          .should()
          .onlyBeCalled()
          .byConstructorsThat(declaredIn(Members.class));

  @ArchTest
  static final ArchRule NOTHING_ELSE_OPENS_A_PRIVATE_MEMBER =
      noClasses()
          .that(not(WRAPPERS))
          .should()
          .accessTargetWhere(
              target(nameMatching("getDeclared.*|(set|trySet)Accessible|privateLookupIn")))
          .orShould()
          .dependOnClassesThat()
          .resideInAnyPackage("sun..", "jdk.internal..");
}
