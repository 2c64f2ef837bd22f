package org.asyndgan.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.tngtech.archunit.core.domain.InstanceofCheck;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** base ← imaging ← protocol, nn ← networks ← kafka ← runtime ← unet ← the three workers ← runs ← cli. */
@AnalyzeClasses(packages = "org.asyndgan", importOptions = ImportOption.DoNotIncludeTests.class)
class ModuleDirectionsTest {

    private static final String JACKSON = "..jackson..";

    @ArchTest
    static final ArchRule base = knowsOnly("base", JACKSON).because("every module depends on it");

    @ArchTest
    static final ArchRule nn = knowsOnly("nn", JACKSON, "com.sun.management", "org.nd4j..", "org.bytedeco..")
            .because("its numbers must be checked without a GAN or Kafka");

    @ArchTest
    static final ArchRule imaging = knowsOnly(
                    "imaging",
                    JACKSON,
                    "com.twelvemonkeys..",
                    "io.jhdf..",
                    "org.apache.commons.compress..",
                    "org.apache.commons.csv")
            .because("data sets, images and metrics need no network");

    @ArchTest
    static final ArchRule protocol = knowsOnly("protocol", JACKSON, "org.asyndgan.imaging..")
            .because("a run file and the messages are plain data");

    @ArchTest
    static final ArchRule networks = knowsOnly(
                    "networks", "org.asyndgan.nn..", "org.asyndgan.imaging..", "org.asyndgan.protocol")
            .because("the algorithms depend on it");

    @ArchTest
    static final ArchRule runFile = knowsNone("protocol", "org.asyndgan.imaging.inspect..")
            .because("a run file describes data, and does not inspect it");

    @ArchTest
    static final ArchRule snapshots = knowsOnly(
                    "runtime.checkpoint", JACKSON, "org.asyndgan.nn..", "org.asyndgan.protocol..")
            .because("the algorithms depend on them");

    @ArchTest
    static final ArchRule generator = algorithmOf("generator");

    @ArchTest
    static final ArchRule discriminator = algorithmOf("discriminator");

    @ArchTest
    static final ArchRule segmentation = algorithmOf("segmentation");

    @ArchTest
    static final ArchRule uNet = knowsOnly(
                    "unet",
                    JACKSON,
                    "org.apache.commons.math3..",
                    "org.asyndgan.nn..",
                    "org.asyndgan.imaging..",
                    "org.asyndgan.protocol",
                    "org.asyndgan.networks",
                    "org.asyndgan.runtime.checkpoint")
            .because("the algorithms of the trainer and the sites depend on it");

    @ArchTest
    static final ArchRule attacks = knowsNone("discriminator.attack", "org.asyndgan.kafka..", "org.asyndgan..worker..")
            .because("they query a denoiser with real images, and must not send any");

    @ArchTest
    static final ArchRule secret = knowsOnly("discriminator.algorithm.secret", "org.asyndgan.protocol")
            .because("an auditor must be able to read it by itself");

    @ArchTest
    static final ArchRule kafka = knowsNone(
                    "kafka", "org.asyndgan.runtime..", "org.asyndgan..worker..", "org.asyndgan.cli..", "io.micronaut..")
            .because("adapters stand below the applications");

    @ArchTest
    static final ArchRule federation = knowsNone(
                    "federation", "org.asyndgan.runtime..", "org.asyndgan..worker..", "org.asyndgan.cli..")
            .because("kits and rights are made before any worker runs");

    @ArchTest
    static final ArchRule runs = knowsNone("runs", "org.asyndgan.cli..", "picocli..")
            .because("plans, data sets and reports are made and tested without a command line");

    @ArchTest
    static final ArchRule evaluation = knowsNone(
                    "segmentation.evaluation", "org.asyndgan.kafka..", "org.asyndgan.cli..")
            .because("comparisons run in one process");

    @ArchTest
    static final ArchRule sitePage = knowsNone(
                    "discriminator.page",
                    "org.asyndgan.kafka..",
                    "org.asyndgan.schemas..",
                    "org.apache.kafka..",
                    "java.net.http..")
            .because("it shows real images, which nothing may send anywhere");

    @ArchTest
    static final ArchRule applications = slices().matching("org.asyndgan.(generator|discriminator|segmentation)..")
            .should()
            .notDependOnEachOther()
            .because("each runs in a process of its own, at another organisation");

    @ArchTest
    static final ArchRule nativeCode = noClasses()
            .that()
            .resideOutsideOfPackages("org.asyndgan.nn.kernel..", "org.asyndgan.nn.torch..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.nd4j..", "org.bytedeco..")
            .because("one package an engine handles native memory");

    @ArchTest
    static final ArchRule oneJackson = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.fasterxml.jackson.databind..")
            .because(
                    "Jackson 2 is there only for Avro, Confluent's client and the broker, and has other defaults than Json.MAPPER");

    @ArchTest
    static final ArchRule clocks = noClasses()
            .that()
            .resideInAnyPackage(
                    "org.asyndgan..algorithm..", "org.asyndgan.protocol..", "org.asyndgan.runtime.checkpoint")
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(Instant.class, "now")
            .because("a run must replay, so time is handed in");

    @ArchTest
    static final ArchRule cycles = slices().matching("org.asyndgan.(**)")
            .should()
            .beFreeOfCycles()
            .because("packages are read in one direction");

    /** Only an exhaustive switch fails to compile when a sealed type gets a new case. */
    @ArchTest
    static void sealedTypesAreReadByASwitch(JavaClasses all) {
        assertThat(all.stream()
                        .filter(type -> type.getRawInterfaces().stream()
                                .anyMatch(parent -> parent.getName().startsWith("org.asyndgan.")
                                        && parent.reflect().isSealed()))
                        .flatMap(type -> type.getInstanceofChecksWithTypeOfSelf().stream())
                        .filter(ModuleDirectionsTest::isInSource)
                        .map(check -> check.getSourceCodeLocation().toString()))
                .isEmpty();
    }

    @ArchTest
    static void noTwoTypesShareAName(JavaClasses all) {
        // A '$' marks nested types and the classes that Micronaut generates.
        assertThat(all.stream().filter(type -> !type.getName().contains("$")).map(JavaClass::getSimpleName))
                .filteredOn(name -> !name.equals("package-info"))
                .doesNotHaveDuplicates();
    }

    /** A case with several patterns also compiles to {@code instanceof}. */
    private static boolean isInSource(InstanceofCheck check) {
        JavaClass owner = check.getOwner().getOwner();
        String module =
                owner.getSource().orElseThrow().getUri().toString().replaceFirst("^(jar:)?(.*)/target/.*", "$2");
        Path source = Path.of(URI.create(module))
                .resolve(
                        "src/main/java",
                        owner.getPackageName().replace('.', '/'),
                        check.getSourceCodeLocation().getSourceFileName());
        return Pattern.compile("instanceof\\s+[\\w.]*\\b" + check.getRawType().getSimpleName() + "\\b")
                .matcher(contentOf(source.toFile()))
                .find();
    }

    private static ArchRule algorithmOf(String worker) {
        return knowsOnly(
                        worker + ".algorithm",
                        JACKSON,
                        "org.asyndgan.nn..",
                        "org.asyndgan.imaging..",
                        "org.asyndgan.protocol..",
                        "org.asyndgan.networks",
                        "org.asyndgan.unet..",
                        "org.asyndgan.runtime.checkpoint")
                .because("the algorithm must run and be tested without Kafka, Avro or Micronaut");
    }

    /** Beside the JDK, base and itself. */
    private static ArchRule knowsOnly(String part, String... others) {
        String own = "org.asyndgan." + part + "..";
        String[] known = Stream.concat(Stream.of("java..", "javax..", "org.asyndgan.base..", own), Stream.of(others))
                .toArray(String[]::new);
        return classes()
                .that()
                .resideInAPackage(own)
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(known);
    }

    private static ArchRule knowsNone(String part, String... others) {
        return noClasses()
                .that()
                .resideInAPackage("org.asyndgan." + part + "..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(others);
    }
}
