package org.asyndgan.base;

import java.io.IOException;
import java.io.Serial;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * Reads the text files that users write or edit: in UTF-8, or in UTF-16 with a byte order mark, as Windows tools save them.
 *
 * <p>Any other encoding is refused, because a guess could silently change a name. The message of the {@link IOException} is a
 * clause for {@link FileErrors#reason}. It quotes no value, because a file may hold passwords or patient ids.
 */
public final class TextFile {

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private TextFile() {}

    /** Returns the text without a byte order mark. */
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /** Like {@link #read}, for a caller that limits the size of the file. */
    public static String decode(byte[] bytes) throws IOException {
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        boolean isMalformed = charsetOf(bytes)
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes), decoded, true)
                .isError();
        String text = decoded.flip().toString();
        // UTF-32, and UTF-16 without a mark, decode to text that is full of zeros.
        int zero = text.indexOf('\0');
        if (isMalformed || zero >= 0) {
            String valid = zero >= 0 ? text.substring(0, zero) : text;
            throw new IOException("line " + valid.split("\\R", -1).length
                    + " is not encoded in UTF-8; save the file as UTF-8, or as \"CSV UTF-8\" in a spreadsheet");
        }
        return withoutByteOrderMark(text);
    }

    private static Charset charsetOf(byte[] bytes) {
        int start = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        return start == 0xFEFF || start == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    public static String withoutByteOrderMark(String text) {
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    /** Reads a properties file, and strips its values. Unlike {@link Properties}, it refuses a repeated key. */
    public static Map<String, String> readProperties(Path file) throws IOException {
        Map<String, String> values = new TreeMap<>();
        var parser = new Properties() {
            @Serial
            private static final long serialVersionUID = 1L;

            @Override
            public synchronized Object put(Object key, Object value) {
                if (values.put(key.toString(), value.toString().strip()) != null) {
                    throw new IllegalStateException("it sets " + key.toString().replaceAll("\\p{Cc}", "?") + " twice");
                }
                return null;
            }
        };
        try {
            parser.load(new StringReader(read(file)));
        } catch (IllegalStateException e) {
            throw new IOException(e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new IOException("it has an invalid escape sequence; write each backslash twice", e);
        }
        return values;
    }
}
