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
 * Holds the masks that the sites have shared and selects the masks of each batch.
 *
 * <p>The selection depends only on seed, site and batch number. A site's masks are reshuffled after each full pass.
 */
public final class MaskLibrary {

    private static final int MAX_MASKS = 200_000;
    private static final long MAX_PIXELS = 1 << 30;

    /** All received masks, by site and offset. */
    private final Map<SiteId, TreeMap<Long, SharedMask>> received = new HashMap<>();

    /** The masks used for training, by site and mask id. */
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

    /** The maximum number of masks per site: 1 GiB of pixels or 200,000 masks, whichever is fewer. */
    public static int maxMasksPerSite(RunSettings run) {
        return (int) Math.min(
                MAX_MASKS, MAX_PIXELS / run.image().size() / run.image().size());
    }

    /** Adds a mask that was read at this offset of its site's mask topic. */
    public void add(SharedMask mask, long offset) {
        received.computeIfAbsent(mask.site(), site -> new TreeMap<>()).put(offset, mask);
        receivedIds.computeIfAbsent(mask.site(), site -> new HashSet<>()).add(mask.id());
    }

    /** Loads a site's masks before an offset, unless they are already loaded. Later records are not read. */
    void readUpTo(SiteId site, long end, RunLog log) {
        if (end(site) < end) {
            log.masks(site, end, this::add);
        }
    }

    /** Returns the number of distinct mask ids that a site has shared. */
    int received(SiteId site) {
        return receivedIds.getOrDefault(site, Set.of()).size();
    }

    /** Offset after a site's last mask; 0 if there is none. */
    long end(SiteId site) {
        return received.containsKey(site) ? received.get(site).lastKey() + 1 : 0;
    }

    /**
     * Restricts a site to the masks before an offset, ignoring later ones. For duplicate ids the last mask wins.
     *
     * @throws CodedException ADG-304 if the topic no longer holds these masks
     */
    void freeze(SiteId site, long end) {
        TreeMap<Long, SharedMask> all = received.getOrDefault(site, new TreeMap<>());
        if (!all.containsKey(end - 1)) {
            throw new CodedException(
                    ErrorCode.CHECKSUM_MISMATCH,
                    "The masks that site " + site
                            + " joined with cannot be found. List the site in --sites, and restore"
                            + " its mask topic if that was deleted; nothing was changed.");
        }
        TreeMap<String, LabelMap> byId = new TreeMap<>();
        all.headMap(end).values().forEach(mask -> byId.put(mask.id(), mask.labels()));
        inUse.put(site, byId);
    }

    /** Returns the number of masks that a member had shared when it joined. */
    public int count(SiteId site) {
        return inUse.get(site).size();
    }

    /** Selects the masks for a member's batch of {@code size} images. */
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

    /** Returns the selected masks with their flips and rotations applied. */
    public List<LabelMap> labels(SiteId site, List<MaskUse> uses) {
        return uses.stream()
                .map(use -> new Dihedral(use.flip()).of(inUse.get(site).get(use.mask())))
                .toList();
    }

    /** The generator's input x, [B, K(1 + E), H, W]: one-hot masks and their products with the site code. */
    FloatTensor inputs(List<LabelMap> labels, SiteId style) {
        return FloatTensor.concatRows(
                labels.stream().map(mask -> code.join(mask.oneHot(), style)).toList());
    }
}
