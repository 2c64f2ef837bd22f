package org.asyndgan.imaging.dicom;

import java.util.List;
import java.util.Optional;

/** What a file says about each of its frames (PS3.3, C.7.6.16). Frames are indexed from 0. A classic file has no groups. */
public final class FunctionalGroups {

    private final DicomFile file;
    private final Optional<DataSet> shared;
    private final List<DataSet> frames;

    public FunctionalGroups(DicomFile file) {
        this.file = file;
        this.shared = file.item(Tag.FUNCTIONAL_GROUPS);
        this.frames = file.items(Tag.FRAME_GROUPS);
    }

    /** The number of frames that have groups of their own. */
    public int count() {
        return frames.size();
    }

    /** A group, such as {@link Tag#PLANE_POSITION}: the frame's own, or else the shared one. */
    public Optional<DataSet> group(int frame, Tag group) {
        return items(frame, group).stream().findFirst();
    }

    /** Like {@link #group}, for one that may have several items. */
    public List<DataSet> items(int frame, Tag group) {
        List<DataSet> own = frame < frames.size() ? frames.get(frame).items(group) : List.of();
        return own.isEmpty() && shared.isPresent() ? shared.get().items(group) : own;
    }

    /** Finds an element that is in this group in an enhanced file. Returns the data set that has it, or else the file. */
    public DataSet holder(int frame, Tag group, Tag element) {
        return group(frame, group).filter(item -> item.has(element)).orElseGet(() -> holder(frame, element));
    }

    /** Like {@link #holder(int, Tag, Tag)}, for an element of classic files, which a legacy converted file keeps in two groups. */
    public DataSet holder(int frame, Tag element) {
        return group(frame, Tag.UNASSIGNED_OF_FRAME)
                .filter(item -> item.has(element))
                .or(() -> group(frame, Tag.UNASSIGNED_SHARED).filter(item -> item.has(element)))
                .orElse(file);
    }

    /** The text of a frame's ImagePositionPatient; empty if it has none. */
    public Optional<String> position(int frame) {
        return holder(frame, Tag.PLANE_POSITION, Tag.POSITION).text(Tag.POSITION);
    }
}
