package org.asyndgan.generator.algorithm.mask;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.DraftGrid;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.PackedLabels;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.SliceContext;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.PatientCount;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.port.RunLog;
import org.asyndgan.runtime.checkpoint.ScratchFile;

/**
 * Holds the masks that the sites have shared and selects the masks of each batch.
 *
 * <p>The selection depends only on seed, site and batch number. A site's masks are reshuffled after each full pass.
 *
 * <p>Each mask is stored in consecutive slots: its header, its compressed labels, and its unknown pixels if it has any. After {@link #storeIn} the slots are
 * on disk, and the heap holds only slot numbers. Not thread-safe.
 */
public final class MaskLibrary {

    /** A longer series of slices is divided, which bounds the memory and work for one case. */
    private static final int MAX_DEPTH = 2048;

    private static final int MAX_CASE_VOXELS = 1 << 27;

    /** The heap for a slice's context, if its volume has only two slices. */
    private static final int MAX_CONTEXT_BYTES = 192;

    private final Map<SiteId, SiteMasks> sites = new HashMap<>();
    private final MaskStore store = new MaskStore();
    private final RunSettings run;
    private final Seed seed;
    private final Augmentation symmetry;
    private final boolean hasBodyClass;

    public MaskLibrary(RunSettings run) {
        this.run = run;
        this.hasBodyClass = run.image().body();
        this.seed = new Seed(run.seed());
        this.symmetry = run.image().symmetry();
    }

    /** The heap that the index needs, in bytes, if every site shares as many masks as it may. */
    public static long maxIndexBytes(RunSettings run, int sites) {
        return (3L * Integer.BYTES + 4L * Long.BYTES + (run.geometry().hasSliceContext() ? MAX_CONTEXT_BYTES : 0))
                * SharedMask.maxPerSite(run)
                * sites;
    }

    /**
     * Stores masks in a temporary file in this folder instead of on the heap. Call it before adding any mask.
     *
     * @return the file, which the caller closes; its I/O errors are thrown as ADG-112
     */
    public ScratchFile storeIn(Path folder) {
        return store.moveTo(folder);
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

    /** Adds and freezes all masks of a site, for a run without a broker. */
    public void addAll(SiteId site, List<SharedMask> masks) {
        for (int offset = 0; offset < masks.size(); offset++) {
            add(masks.get(offset), offset);
        }
        freeze(site, masks.size());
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
    public void readUpTo(SiteId site, long end, RunLog log) {
        if (end(site) < end && !of(site).isErased) {
            log.masks(site, end, this::add);
        }
    }

    /** Makes a site one without masks, whatever the journal says. Call it before adding any of them. */
    public void erase(SiteId site) {
        of(site).isErased = true;
    }

    /** Returns the number of distinct mask ids that a site has shared. */
    public int received(SiteId site) {
        return of(site).distinct;
    }

    /** Offset after a site's last mask; 0 if there is none. */
    public long end(SiteId site) {
        return of(site).end;
    }

    /**
     * Restricts a site to the masks before an offset, ignoring later ones. For duplicate ids the last mask wins.
     *
     * @throws CodedException ADG-304 if the topic no longer holds these masks
     */
    public void freeze(SiteId site, long end) {
        SiteMasks masks = of(site);
        if (masks.frozenAt == end || masks.isErased) {
            return;
        }
        int[] inUse = new int[masks.distinct];
        int count = 0;
        String previous = null;
        boolean hasLast = false;
        for (int i = 0; i < masks.size; i++) {
            MaskHeader header = header(masks.received[i]);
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
                            + " joined with cannot be found. List the site in --sites. If its mask topic was deleted, restore"
                            + " that, or remove the site with ./asyndgan erase; nothing was changed.");
        }
        masks.inUse = Arrays.copyOf(inUse, count);
        masks.frozenAt = end;
        masks.pass = -1;
        masks.contextsOrNull = null;
        masks.isGrey = run.isRgb() && header(inUse[0]).isGreySite();
        masks.hasBodies = hasBodyClass
                && Arrays.stream(masks.inUse).anyMatch(slot -> packed(slot).contains(BodyMask.BODY));
    }

    /** The offset at which a member's masks were {@linkplain #freeze frozen}. */
    public long frozenAt(SiteId site) {
        return of(site).frozenAt;
    }

    /** Whether a member shares body masks. */
    public boolean hasBodies(SiteId site) {
        return of(site).hasBodies;
    }

    /** Whether the run has colours, but a member's images have none, by its own report. */
    public boolean isGrey(SiteId site) {
        return of(site).isGrey;
    }

    /** Returns the number of masks that a member had shared when it joined. */
    public int count(SiteId site) {
        return of(site).inUse.length;
    }

    /** Returns how many of a member's patients have a class, by its own report. */
    public PatientCount patients(SiteId site, int classIndex) {
        List<PatientCount> counts =
                of(site).isErased ? List.of() : header(of(site).inUse[0]).patients();
        return classIndex < counts.size() ? counts.get(classIndex) : PatientCount.NONE;
    }

    /**
     * Returns the sizes of a member's images, once for each patient who is known to have them: a size that the site
     * reports as common {@link PatientMinimum#COUNT} times, and any other once, however many masks have it.
     */
    public List<FieldOfView> sizesByPatient(SiteId site) {
        Map<FieldOfView, Integer> patients = new LinkedHashMap<>();
        for (int slot : of(site).inUse) {
            MaskHeader header = header(slot);
            patients.put(header.view(), header.isCommonSize() ? PatientMinimum.COUNT : 1);
        }
        List<FieldOfView> sizes = new ArrayList<>();
        patients.forEach((size, count) -> sizes.addAll(Collections.nCopies(count, size)));
        return sizes;
    }

    /** Selects the masks, orientations and patches for a member's batch of {@code size} images. */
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
            chosen.add(withPatch(slot, flip.element(), ofSite.at("patch").at(use)));
        }
        return chosen;
    }

    /** Selects one of a member's masks and its orientation at random. */
    public MaskUse random(SiteId site, SplittableRandom random) {
        int slot = of(site).inUse[random.nextInt(count(site))];
        return new MaskUse(header(slot).id(), symmetry.sample(random).element());
    }

    /** Returns a use of the same mask and flip with a newly sampled patch. */
    public MaskUse withPatch(SiteId site, MaskUse use, Seed patchSeed) {
        return withPatch(slotOf(site, use), use.flip(), patchSeed);
    }

    private MaskUse withPatch(int slot, int flip, Seed patchSeed) {
        MaskHeader header = header(slot);
        var use = new MaskUse(header.id(), flip);
        if (header.height() <= run.geometry().patchSize()) {
            return use;
        }
        LabelMap labels = packed(slot).unpack();
        Unlabelled unknown = header.hasUnknown()
                ? new Unlabelled(
                        Map.of(), new PackedLabels(header.height(), header.width(), 2, store.get(slot + 2)).unpack())
                : Unlabelled.NONE;
        return use.withRandomPatch(run, labels, unknown, patchSeed.random());
    }

    /** Returns a use's whole mask, with its flips and rotations applied. */
    public LabelMap labels(SiteId site, MaskUse use) {
        return new Dihedral(use.flip()).of(packed(slotOf(site, use)).unpack());
    }

    /** Returns the conversion between a use's whole image and its draft. */
    public DraftGrid draftGrid(SiteId site, MaskUse use) {
        MaskHeader header = header(slotOf(site, use));
        return volumeOf(site, header)
                .map(Volume::grid)
                .orElseGet(() -> run.geometry().draftGrid(header.view()))
                .flipped(new Dihedral(use.flip()));
    }

    /** Returns a use's mask and context as the site's denoiser sees them, except for the site's rare classes. */
    public DraftMask draftMask(SiteId site, MaskUse use) {
        int slot = slotOf(site, use);
        DraftGrid grid = draftGrid(site, use);
        MaskHeader header = header(slot);
        FloatTensor context = volumeOf(site, header)
                .map(volume -> volume.context().at(header.slice().orElseThrow().index(), grid.side()))
                .map(grid.flip()::of)
                .orElseGet(() -> SliceContext.none(grid.side()));
        return new DraftMask(grid.of(packed(slot).unpack()), context);
    }

    /** Whether any of a member's slices has a context. */
    public boolean hasContext(SiteId site) {
        return !contexts(site).isEmpty();
    }

    private Optional<Volume> volumeOf(SiteId site, MaskHeader header) {
        return header.slice().map(slice -> contexts(site).get(slice.volume()));
    }

    private Map<Long, Volume> contexts(SiteId site) {
        if (of(site).contextsOrNull == null) {
            of(site).contextsOrNull = slotsByVolume(site).entrySet().stream()
                    .filter(volume -> run.geometry().hasSliceContext()
                            && volume.getValue().size() > 1)
                    .collect(Collectors.toMap(Map.Entry::getKey, volume -> contextOf(volume.getValue())));
        }
        return of(site).contextsOrNull;
    }

    private Volume contextOf(Map<Integer, Integer> slotsByIndex) {
        int[] slots = slotsByIndex.values().stream().mapToInt(slot -> slot).toArray();
        List<LabelMap> masks =
                new LazyList<>(slots.length, i -> packed(slots[i]).unpack());
        DraftGrid grid = run.geometry().draftGrid(header(slots[0]).view(), masks);
        var context = new SliceContext(
                slotsByIndex.keySet().stream().mapToInt(index -> index).toArray(),
                header(slots[0]).slice().orElseThrow().spacing(),
                i -> grid.nearest(masks.get(i)),
                run.classLayout());
        return new Volume(grid, context);
    }

    /** Returns the labels in the patch of a use, without decoding the rest. */
    public LabelMap patch(SiteId site, MaskUse use) {
        PackedLabels whole = packed(slotOf(site, use));
        return new Dihedral(use.flip()).of(whole.unpack(use.sourcePatch(run)));
    }

    private int slotOf(SiteId site, MaskUse use) {
        return of(site).inUse[indexOf(site, use)];
    }

    /** Returns the position of a mask among those of its site. */
    int indexOf(SiteId site, MaskUse use) {
        return after(use.mask(), of(site).inUse, count(site)) - 1;
    }

    /** Returns a view of a member's masks in which each is a case of its own. */
    public List<SharedCase> singles(SiteId site) {
        int[] inUse = of(site).inUse;
        return new LazyList<>(inUse.length, index -> caseOf(List.of(inUse[index])));
    }

    /** Returns a view of a member's volumes at the run's slice spacing; empty if it has not shared the slice order. */
    public List<SharedCase> volumes(SiteId site) {
        int maxDepth = Math.min(
                MAX_DEPTH, MAX_CASE_VOXELS / run.image().size() / run.image().size());
        List<List<Integer>> volumes = new ArrayList<>();
        for (Map<Integer, Integer> byIndex : slotsByVolume(site).values()) {
            List<Integer> slots = Resize.withoutGaps(byIndex);
            double spacing = header(slots.get(0)).slice().orElseThrow().spacing();
            // Gaps count towards the limit on stretching, or a hostile site could multiply both.
            spacing =
                    Math.min(spacing, Resize.MAX_STRETCH * run.image().sliceSpacing() * byIndex.size() / slots.size());
            volumes.addAll(LazyList.partition(
                    Resize.slices(slots, spacing, run.image().sliceSpacing(), this::classesIn), maxDepth));
        }
        return new LazyList<>(volumes.size(), index -> caseOf(volumes.get(index)));
    }

    /** The slots of each volume, sorted by slice number. */
    private Map<Long, Map<Integer, Integer>> slotsByVolume(SiteId site) {
        Map<Long, Map<Integer, Integer>> volumes = new TreeMap<>();
        for (int slot : of(site).inUse) {
            header(slot)
                    .slice()
                    .ifPresent(slice -> volumes.computeIfAbsent(slice.volume(), first -> new TreeMap<>())
                            .put(slice.index(), slot));
        }
        return volumes;
    }

    private BitSet classesIn(int slot) {
        BitSet classes = new BitSet();
        IntStream.range(0, run.classes()).filter(packed(slot)::contains).forEach(classes::set);
        return classes;
    }

    private SharedCase caseOf(List<Integer> slots) {
        BitSet incomplete = new BitSet();
        slots.forEach(slot -> incomplete.or(header(slot).incomplete()));
        CaseMask mask = new CaseMask(slots.stream().map(this::packed).toList());
        return new SharedCase(mask.within(header(slots.get(0)).view()), incomplete);
    }

    /** Stores a new mask of the run's shape beside the shared ones, and returns what reads it again. */
    public Supplier<CaseMask> keep(CaseMask mask) {
        int[] slots = mask.packed().stream()
                .map(PackedLabels::toArray)
                .mapToInt(store::add)
                .toArray();
        int side = run.image().size();
        FieldOfView view = mask.fieldOfView();
        return () -> new CaseMask(
                Arrays.stream(slots)
                        .mapToObj(slot -> new PackedLabels(side, side, run.classes(), store.get(slot)))
                        .toList(),
                view);
    }

    private int store(SharedMask mask, long offset) {
        int slot = store.add(MaskHeader.of(mask, offset).toBytes());
        store.add(PackedLabels.of(mask.labels()).toArray());
        mask.unknown().ifPresent(pixels -> store.add(PackedLabels.of(pixels).toArray()));
        return slot;
    }

    private MaskHeader header(int slot) {
        return MaskHeader.fromBytes(store.get(slot));
    }

    private PackedLabels packed(int slot) {
        MaskHeader header = header(slot);
        return new PackedLabels(header.height(), header.width(), header.classes(), store.get(slot + 1));
    }

    /** What the drafts of a volume's slices have in common. */
    private record Volume(DraftGrid grid, SliceContext context) {}

    /** The index of one site's masks. */
    private static final class SiteMasks {

        /** The slots of all {@link #size} masks received, sorted by id and then by offset. */
        int[] received = {};

        /** The slots of the masks before offset {@link #frozenAt}, one per id, sorted by id. */
        int[] inUse = {};

        /** The permutation of {@link #inUse} in the latest {@link #pass}. */
        int[] order = {};

        /** By volume id, once they have been needed. */
        Map<Long, Volume> contextsOrNull;

        int size;
        int distinct;
        boolean hasBodies;
        boolean isGrey;
        boolean isErased;
        long end;
        long frozenAt = -1;
        long pass = -1;
    }
}
