package org.asyndgan.core.generator;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.Seed;
import org.asyndgan.core.checkpoint.ScratchFile;
import org.asyndgan.core.protocol.BatchId;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SharedMask;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Holds the masks that the sites have shared and selects the masks of each batch.
 *
 * <p>The selection depends only on seed, site and batch number. A site's masks are reshuffled after each full pass.
 *
 * <p>Each mask is stored uncompressed in a numbered slot, with its id and offset. After {@link #storeIn} the slots are
 * on disk, and the heap holds only slot numbers. Not thread-safe.
 */
public final class MaskLibrary {

    private static final int MAX_MASKS = 200_000;
    private static final long MAX_PIXELS = 1 << 30;

    /** Room for a mask's offset, its shape and an id of up to 245 characters. The pixels follow. */
    private static final int HEADER_BYTES = 512;

    private final Map<SiteId, SiteMasks> sites = new HashMap<>();
    private final List<byte[]> heapSlots = new ArrayList<>();
    private final int slotBytes;
    private final Seed seed;
    private final Augmentation symmetry;
    private final boolean hasBodyClass;
    private ScratchFile fileOrNull;
    private int slots;

    MaskLibrary(RunSettings run) {
        this.slotBytes = HEADER_BYTES + run.image().size() * run.image().size();
        this.hasBodyClass = run.image().body();
        this.seed = new Seed(run.seed());
        this.symmetry = run.image().symmetry();
    }

    /** The maximum number of masks per site: 1 GiB of pixels or 200,000 masks, whichever is fewer. */
    public static int maxMasksPerSite(RunSettings run) {
        return (int) Math.min(
                MAX_MASKS, MAX_PIXELS / run.image().size() / run.image().size());
    }

    /** The heap that the index needs, in bytes, if every site shares as many masks as it may. */
    public static long maxIndexBytes(RunSettings run, int sites) {
        return 3L * Integer.BYTES * maxMasksPerSite(run) * sites;
    }

    /**
     * Stores masks in a temporary file in this folder instead of on the heap. Call it before adding any mask.
     *
     * @return the file, which the caller closes; its I/O errors are thrown as ADG-308
     */
    public ScratchFile storeIn(Path folder) {
        fileOrNull = new ScratchFile(folder, slotBytes, ErrorCode.MASKS_NOT_STORED);
        return fileOrNull;
    }

    /** Adds a mask that was read at this offset of its site's mask topic, unless that offset was read before. */
    public void add(SharedMask mask, long offset) {
        SiteMasks site = of(mask.site());
        if (offset < site.end) {
            return;
        }
        int at = after(mask.id(), site.received, site.size);
        if (at == 0 || !header(site.received[at - 1]).id().equals(mask.id())) {
            site.distinct++;
        }
        if (site.size == site.received.length) {
            site.received = Arrays.copyOf(site.received, site.size + 256);
        }
        System.arraycopy(site.received, at, site.received, at + 1, site.size - at);
        site.received[at] = store(mask, offset);
        site.size++;
        site.end = offset + 1;
    }

    private SiteMasks of(SiteId site) {
        return sites.computeIfAbsent(site, first -> new SiteMasks());
    }

    /** Returns the position after all masks whose id is at most {@code id}, by binary search of the sorted slots. */
    private int after(String id, int[] sorted, int size) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (header(sorted[middle]).id().compareTo(id) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Loads a site's masks before an offset, unless they are already loaded. Later records are not read. */
    void readUpTo(SiteId site, long end, RunLog log) {
        if (end(site) < end) {
            log.masks(site, end, this::add);
        }
    }

    /** Returns the number of distinct mask ids that a site has shared. */
    int received(SiteId site) {
        return of(site).distinct;
    }

    /** Offset after a site's last mask; 0 if there is none. */
    long end(SiteId site) {
        return of(site).end;
    }

    /**
     * Restricts a site to the masks before an offset, ignoring later ones. For duplicate ids the last mask wins.
     *
     * @throws CodedException ADG-304 if the topic no longer holds these masks
     */
    void freeze(SiteId site, long end) {
        SiteMasks masks = of(site);
        if (masks.frozenAt == end) {
            return;
        }
        int[] inUse = new int[masks.distinct];
        int count = 0;
        String previous = null;
        boolean hasLast = false;
        for (int i = 0; i < masks.size; i++) {
            Header header = header(masks.received[i]);
            if (header.offset() < end) {
                count += header.id().equals(previous) ? 0 : 1;
                inUse[count - 1] = masks.received[i];
                previous = header.id();
                hasLast |= header.offset() == end - 1;
            }
        }
        if (!hasLast) {
            throw new CodedException(
                    ErrorCode.CHECKSUM_MISMATCH,
                    "The masks that site " + site
                            + " joined with cannot be found. List the site in --sites, and restore"
                            + " its mask topic if that was deleted; nothing was changed.");
        }
        masks.inUse = Arrays.copyOf(inUse, count);
        masks.frozenAt = end;
        masks.pass = -1;
        masks.hasBodies = hasBodyClass && all(List.of(site)).stream().anyMatch(BodyMask::hasBody);
    }

    /** Whether a member shares body masks. If so, class 0 is air in its style; otherwise it includes the patient. */
    boolean hasBodies(SiteId site) {
        return of(site).hasBodies;
    }

    /** Returns the number of masks that a member had shared when it joined. */
    public int count(SiteId site) {
        return of(site).inUse.length;
    }

    /** Selects the masks for a member's batch of {@code size} images. */
    public List<MaskUse> choose(BatchId batch, int size) {
        SiteMasks site = of(batch.site());
        int count = site.inUse.length;
        Seed ofSite = seed.at("mask").at(batch.site().slug());
        List<MaskUse> chosen = new ArrayList<>(size);
        for (long use = batch.sequence() * size; chosen.size() < size; use++) {
            if (site.pass != use / count) {
                site.pass = use / count;
                site.order = ofSite.at(site.pass).permutation(count);
            }
            int slot = site.inUse[site.order[(int) (use % count)]];
            Dihedral flip = symmetry.sample(ofSite.at("flip").at(use).random());
            chosen.add(new MaskUse(header(slot).id(), flip.element()));
        }
        return chosen;
    }

    /** Returns the selected masks with their flips and rotations applied. */
    public List<LabelMap> labels(SiteId site, List<MaskUse> uses) {
        return uses.stream()
                .map(use -> new Dihedral(use.flip()).of(load(of(site).inUse[indexOf(site, use)])))
                .toList();
    }

    /** Returns the position of a mask among those of its site. */
    int indexOf(SiteId site, MaskUse use) {
        return after(use.mask(), of(site).inUse, count(site)) - 1;
    }

    /** Returns a view of the masks of these members, site by site. */
    List<LabelMap> all(List<SiteId> members) {
        int[] inUse = members.stream()
                .flatMapToInt(site -> Arrays.stream(of(site).inUse))
                .toArray();
        return new AbstractList<>() {
            @Override
            public LabelMap get(int index) {
                return load(inUse[index]);
            }

            @Override
            public int size() {
                return inUse.length;
            }
        };
    }

    private int store(SharedMask mask, long offset) {
        LabelMap labels = mask.labels();
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + labels.size());
        bytes.put(HEADER_BYTES, labels.toArray()).limit(HEADER_BYTES).putLong(offset);
        bytes.putInt(labels.height()).putInt(labels.width()).putInt(labels.classes());
        bytes.putShort((short) mask.id().length()).asCharBuffer().put(mask.id());
        if (fileOrNull == null) {
            heapSlots.add(bytes.array());
        } else {
            fileOrNull.write(slots, bytes.array());
        }
        return slots++;
    }

    private Header header(int slot) {
        ByteBuffer bytes = ByteBuffer.wrap(read(slot, HEADER_BYTES));
        return new Header(bytes.getLong(), bytes.getInt(), bytes.getInt(), bytes.getInt(), id(bytes));
    }

    private static String id(ByteBuffer bytes) {
        int length = bytes.getShort();
        return bytes.asCharBuffer().limit(length).toString();
    }

    private LabelMap load(int slot) {
        Header header = header(slot);
        byte[] bytes = read(slot, slotBytes);
        byte[] pixels = Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length);
        return LabelMap.adopt(header.height(), header.width(), header.classes(), pixels);
    }

    private byte[] read(int slot, int length) {
        return fileOrNull == null ? heapSlots.get(slot) : fileOrNull.read(slot, length);
    }

    private record Header(long offset, int height, int width, int classes, String id) {}

    /** The index of one site's masks. */
    private static final class SiteMasks {

        /** The slots of all {@link #size} masks received, sorted by id and then by offset. */
        int[] received = {};

        /** The slots of the masks before offset {@link #frozenAt}, one per id, sorted by id. */
        int[] inUse = {};

        /** The permutation of {@link #inUse} in the latest {@link #pass}. */
        int[] order = {};

        int size;
        int distinct;
        boolean hasBodies;
        long end;
        long frozenAt = -1;
        long pass = -1;
    }
}
