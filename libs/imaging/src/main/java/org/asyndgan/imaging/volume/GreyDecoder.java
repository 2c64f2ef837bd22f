package org.asyndgan.imaging.volume;

import java.nio.ByteBuffer;
import org.asyndgan.imaging.dicom.DicomFrames;

/**
 * Decodes grey frames to their modality's unit. Not thread-safe.
 *
 * <p>The usual frame has raw words of 16 bits. Each is looked up in a table, which takes half the time of computing its value, and
 * serves all slices that are encoded alike.
 */
final class GreyDecoder {

    private static final int WORDS = 1 << Short.SIZE;

    private float[] valueOfWord = {};
    private DicomFrames.Word word;
    private Rescaling rescaling;

    /** Returns [rows · columns], with NaN for padding. */
    float[] decode(DicomFrames frames, int frame, Rescaling ofFrame) {
        float[] values = new float[frames.height() * frames.width()];
        if (frames.hasRawShorts() && values.length >= WORDS) {
            lookUp(frames.raw(frame), table(frames.word(), ofFrame), values);
        } else {
            int[] stored = frames.stored(frame);
            for (int i = 0; i < values.length; i++) {
                values[i] = ofFrame.apply(stored[i]);
            }
        }
        return values;
    }

    private static void lookUp(ByteBuffer words, float[] table, float[] values) {
        for (int i = 0; i < values.length; i++) {
            values[i] = table[words.getChar(2 * i)];
        }
    }

    private float[] table(DicomFrames.Word wordOfFrame, Rescaling ofFrame) {
        if (!wordOfFrame.equals(word) || !ofFrame.equals(rescaling)) {
            word = wordOfFrame;
            rescaling = ofFrame;
            valueOfWord = new float[WORDS];
            for (int bits = 0; bits < WORDS; bits++) {
                valueOfWord[bits] = rescaling.apply(word.value(bits));
            }
        }
        return valueOfWord;
    }
}
