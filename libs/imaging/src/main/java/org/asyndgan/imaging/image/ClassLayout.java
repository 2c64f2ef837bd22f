package org.asyndgan.imaging.image;

/**
 * The numbering of the classes in the masks that condition the generator: the background, then the
 * {@linkplain BodyMask body} if the run has one, and then the labelled classes.
 *
 * <p>A <em>label index</em> is a position in the run's label values, which do not include the body. The background is
 * 0 in both numberings.
 *
 * @param labels the number of label values, including the background
 */
public record ClassLayout(int labels, boolean hasBody) {

    /** The number of classes K. */
    public int classes() {
        return labels + offset();
    }

    /** The number of classes other than the background and the body. */
    public int labelledClasses() {
        return labels - 1;
    }

    /** The first class that is neither the background nor the body. */
    public int firstLabelled() {
        return classOf(1);
    }

    public boolean isBody(int classIndex) {
        return hasBody && classIndex == BodyMask.BODY;
    }

    /** Returns the class of a label index. */
    public int classOf(int labelIndex) {
        return labelIndex == 0 ? 0 : labelIndex + offset();
    }

    /** Returns the label index of a class. The body counts as background. */
    public int labelIndexOf(int classIndex) {
        return Math.max(0, classIndex - offset());
    }

    /** Converts a mask of classes to one of label indexes. */
    public LabelMap toLabels(LabelMap mask) {
        return hasBody ? BodyMask.removed(mask) : mask;
    }

    /** Converts a mask of label indexes to one of classes, in which no pixel is body. */
    public LabelMap toClasses(LabelMap labelIndexes) {
        return hasBody ? BodyMask.withheld(labelIndexes) : labelIndexes;
    }

    private int offset() {
        return hasBody ? 1 : 0;
    }
}
