package org.asyndgan.runs.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MarkdownTest {

    @Test
    void escapesMarkupAndKeepsToOneLine() {
        assertThat(Markdown.text("<i>&amp;")).isEqualTo("&lt;i&gt;&amp;amp;");
        assertThat(Markdown.text("a\\|b\r\n\n# c\u2028d")).isEqualTo("a\\\\\\|b # c d");
        assertThat(Markdown.text("![a](b) `c` _d_ ~e~ $f$")).isEqualTo("!\\[a\\](b) \\`c\\` \\_d\\_ \\~e\\~ \\$f\\$");
        assertThat(Markdown.text("http://a www.b")).isEqualTo("http\\://a www\\.b");
    }

    @Test
    void leavesOrdinaryNamesReadable() {
        assertThat(Markdown.text("enhancing_tumour (T1-w), 2.5 %")).isEqualTo("enhancing_tumour (T1-w), 2.5 %");
    }
}
