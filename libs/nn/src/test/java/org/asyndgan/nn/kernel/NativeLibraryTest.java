package org.asyndgan.nn.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

class NativeLibraryTest {

    @Test
    void theCudaProfileHasTheJarsOfTheBuildThatItSelects(@TempDir Path classes) throws Exception {
        Path folder = Files.createDirectories(classes.resolve("org/nd4j/linalg/jcublas"));
        try (var classPath = new URLClassLoader(new URL[] {classes.toUri().toURL()}, null)) {
            assertThat(NativeLibrary.bestBuild(classPath)).doesNotContain("cudnn");

            Files.createFile(folder.resolve("JCublasBackend.class"));

            assertThat(ofCudaProfile("[artifactId='nd4j-cuda-11.6']/classifier"))
                    .isEqualTo("${nd4j.platform}" + NativeLibrary.bestBuild(classPath));
        }
        // The profile excludes all transitive dependencies, so it must list each jar of classes.
        assertThat(List.of("nd4j-cuda-11.6", "nd4j-cuda-11.6-preset", "cuda"))
                .allSatisfy(jar -> assertThat(ofCudaProfile("[artifactId='" + jar + "' and not(classifier)]/scope"))
                        .isEqualTo("runtime"));
    }

    private static String ofCudaProfile(String query) throws Exception {
        Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse("pom.xml");
        return XPathFactory.newInstance().newXPath().evaluate("//profile[id='cuda']//dependency" + query, pom);
    }

    @Test
    void takesAGpuThatItsCudaBuildHasCodeFor() {
        assertThat(NativeLibrary.deviceError("Tesla K80", 3, 7)).isEmpty();
        assertThat(NativeLibrary.deviceError("NVIDIA A100", 8, 0)).isEmpty();
        assertThat(NativeLibrary.deviceError("NVIDIA L4", 8, 9)).isEmpty();
    }

    @Test
    void refusesAGpuThatIsTooNewOrTooOld() {
        assertThat(NativeLibrary.deviceError("NVIDIA H100", 9, 0))
                .contains("The GPU NVIDIA H100 has compute capability 9.0, but ND4J 1.0.0-M2.1 for CUDA 11.6 has code"
                        + " for 3.7 to 8.9 only (Kepler K80 to Ada). Use --engine torch, or select another GPU"
                        + " with CUDA_VISIBLE_DEVICES.");
        assertThat(NativeLibrary.deviceError("Tesla K20", 3, 5)).isPresent();
    }
}
