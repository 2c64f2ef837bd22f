package org.asyndgan.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;

class FailureTest {

    @Test
    void reportsTheMessageOfOurOwnExceptionThroughAnyWrapper() {
        Exception ours = new DatasetException(ErrorCode.NO_IMAGES, "There is no folder x.\nName one.");

        Failure failure = Failure.of("site", new RuntimeException("wrapped", new IOException(ours)));

        assertThat(failure).isEqualTo(new Failure("There is no folder x. Name one. (ADG-203)", true));
    }

    @Test
    void quotesAnArgumentThatWasRefusedWithoutACode() {
        Throwable refused = catchThrowable(() -> new SiteId("Not A Site"));

        assertThat(Failure.of("site", refused).isExplained()).isFalse();
        assertThat(Failure.of("site", refused).message()).contains("Not A Site");
    }

    @Test
    void reportsAnyOtherExceptionAsUnexpected() {
        Failure failure = Failure.of("generator", new IOException("disk on fire"));

        assertThat(failure.message()).contains("generator", "java.io.IOException: disk on fire", "ADG-500");
        assertThat(failure.isExplained()).isFalse();
    }

    @Test
    void saysHowToGiveJavaMoreMemory() {
        assertThat(Failure.of("site", new OutOfMemoryError("Java heap space")))
                .isEqualTo(new Failure(
                        "Out of memory (Java heap space). Raise the heap limit with JDK_JAVA_OPTIONS=-Xmx4g, or use smaller batches or images. A worker resumes from its last snapshot. (ADG-610)",
                        true));
    }

    @Test
    void saysWhereNativeLibrariesMayBeUnpackedInstead() {
        Throwable noexec = new UnsatisfiedLinkError("/tmp/libzstd-jni.so: failed to map segment");

        assertThat(Failure.of("site", new DatasetException(ErrorCode.BROKER_FAILED, "The broker failed.", noexec)))
                .isEqualTo(new Failure(
                        "A native library cannot be loaded (/tmp/libzstd-jni.so: failed to map segment). Libraries are"
                                + " unpacked into the temporary folder and into ~/.javacpp; if those are full or mounted noexec, choose others with JDK_JAVA_OPTIONS=\"-Djava.io.tmpdir=DIR"
                                + " -Dorg.bytedeco.javacpp.cachedir=DIR\". (ADG-619)",
                        true));
    }

    @Test
    void aMissingOpenMpLibraryNamesItsPackage() {
        Throwable onArm = new UnsatisfiedLinkError("no jnind4jcpu in java.library.path")
                .initCause(new UnsatisfiedLinkError("libjnind4jcpu.so: libgomp.so.1: cannot open shared object file"));

        assertThat(Failure.of("site", onArm).toString()).contains("Install the package libgomp1", "ADG-619");
    }
}
