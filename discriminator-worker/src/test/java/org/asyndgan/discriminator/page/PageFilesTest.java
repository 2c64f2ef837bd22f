package org.asyndgan.discriminator.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PageFilesTest {

    @Test
    void serveOnlyListedFiles() {
        for (String name :
                Set.of("PageFiles.class", "/application.yml", "../application.yml", "page.css/", "vendor/", "")) {
            assertThat(PageFiles.of(name).code()).as(name).isEqualTo(404);
        }
    }

    @Test
    void areAllThere() {
        for (String name : PageFiles.NAMES) {
            assertThat(PageFiles.of(name).body()).as(name).isNotNull();
        }
    }

    @Test
    void haveTheTypesThatBrowsersRequire() {
        assertThat(PageFiles.of("page.css").header("Content-Type")).isEqualTo("text/css;charset=utf-8");
        assertThat(PageFiles.of("icon.svg").header("Content-Type")).isEqualTo("image/svg+xml;charset=utf-8");
        assertThat(PageFiles.of("charts.js").header("Content-Type"))
                .matches("(text|application)/javascript;charset=utf-8");
    }

    @Test
    void holdTheVendoredLibraryAsItWasPublished() throws Exception {
        assertThat(sha256("vendor/uplot-1.6.32/uPlot.iife.min.js"))
                .isEqualTo("19c8d4c6ad88929a79f4ae49d6f7161566dfd0ba3d15cc495e974f787eb78f1f");
        assertThat(sha256("vendor/uplot-1.6.32/uPlot.min.css"))
                .isEqualTo("df630c6a8d6f8eeaff264b50f73ce5b114f646ffd9a0bb74f049b0a00135fa04");
    }

    private static String sha256(String name) throws Exception {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256")
                        .digest(PageFiles.of(name).body()));
    }
}
