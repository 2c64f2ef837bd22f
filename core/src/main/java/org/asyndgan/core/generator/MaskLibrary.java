package org.asyndgan.core.generator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.core.protocol.BatchId;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SharedMask;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;

/**
 * The masks that the sites have shared, and which of them a batch is drawn from.
 *
 * <p>The choice is a function of seed, site and batch number: each mask of a site is used once an epoch, in a new order each time.
 */
public final class MaskLibrary {

    private static final int MAX_MASKS = 200_000;
    private static final long MAX_PIXELS = 1 << 30;

    /** By site and offset. */
    private final Map<SiteId, TreeMap<Long, SharedMask>> received = new HashMap<>();

    /** By site and id. */
    private final Map<SiteId, TreeMap<String, LabelMap>> inUse = new HashMap<>();

    private final Map<SiteId, Set<String>> receivedIds = new HashMap<>();
    private final Seed seed;
    private final Augmentation symmetry;
    private final SiteCode code;

    MaskLibrary(RunSettings run) {
        this.seed = new Seed(run.seed());
        this.symmetry = run.image().symmetry();
        this.code = new SiteCode(seed, run.generator().siteCode());
    }

    /** How many masks a generator takes from one site: 1 GiB of pixels, and 200,000 at most. */
    public static int maxMasksOfASite(RunSettings run) {
        return (int) Math.min(
                MAX_MASKS, MAX_PIXELS / run.image().size() / run.image().size());
    }

    /** @param offset in the site's topic of masks */
    public void add(SharedMask mask, long offset) {
        received.computeIfAbsent(mask.site(), site -> new TreeMap<>()).put(offset, mask);
        receivedIds.computeIfAbsent(mask.site(), site -> new HashSet<>()).add(mask.id());
    }

    /** Reads a site's masks before an offset, unless they are here. Later records are not touched. */
    void readUpTo(SiteId site, long end, RunLog log) {
        if (end(site) < end) {
            log.masks(site, end, this::add);
        }
    }

    /** Number of different ids that a site has shared. */
    int received(SiteId site) {
        return receivedIds.getOrDefault(site, Set.of()).size();
    }

    /** Offset after a site's last mask; 0 if there is none. */
    long end(SiteId site) {
        return received.containsKey(site) ? received.get(site).lastKey() + 1 : 0;
    }

    /**
     * Fixes a site's masks to those before an offset, whatever it shares later. The last mask of an id counts.
     *
     * @throws CodedException ADG-304 if the topic no longer has them
     */
    void freeze(SiteId site, long end) {
        TreeMap<Long, SharedMask> all = received.getOrDefault(site, new TreeMap<>());
        if (!all.containsKey(end - 1)) {
            throw new CodedException(
                    ErrorCode.CHECKSUM_MISMATCH,
                    "The masks that site " + site
                            + " joined with cannot be found. Name the site in --sites, and restore"
                            + " its topic of masks if that was deleted; nothing was changed.");
        }
        TreeMap<String, LabelMap> byId = new TreeMap<>();
        all.headMap(end).values().forEach(mask -> byId.put(mask.id(), mask.labels()));
        inUse.put(site, byId);
    }

    /** Number of masks that a member has joined with. */
    public int count(SiteId site) {
        return inUse.get(site).size();
    }

    /** The masks of a member's batch of {@code size} images. */
    public List<MaskUse> choose(BatchId batch, int size) {
        List<String> ids = List.copyOf(inUse.get(batch.site()).keySet());
        Seed ofSite = seed.at("mask").at(batch.site().slug());
        Map<Long, int[]> orders = new HashMap<>();
        List<MaskUse> chosen = new ArrayList<>(size);
        for (long use = batch.sequence() * size; chosen.size() < size; use++) {
            int[] order = orders.computeIfAbsent(
                    use / ids.size(), epoch -> ofSite.at(epoch).permutation(ids.size()));
            Dihedral flip = symmetry.sample(ofSite.at("flip").at(use).random());
            chosen.add(new MaskUse(ids.get(order[(int) (use % ids.size())]), flip.element()));
        }
        return chosen;
    }

    /** Chosen masks, mirrored and turned as they are used. */
    public List<LabelMap> labels(SiteId site, List<MaskUse> uses) {
        return uses.stream()
                .map(use -> new Dihedral(use.flip()).of(inUse.get(site).get(use.mask())))
                .toList();
    }

    /** The generator's input x: one-hot masks, and the same times each number of a site's code, [B, K(1 + E), H, W]. */
    FloatTensor inputs(List<LabelMap> labels, SiteId style) {
        return FloatTensor.concatRows(
                labels.stream().map(mask -> code.join(mask.oneHot(), style)).toList());
    }
}
