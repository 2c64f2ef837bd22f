package org.asyndgan.generator.algorithm.image;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.Seed;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.reference.ReferenceAnatomy;
import org.asyndgan.imaging.reference.ReferenceFit;
import org.asyndgan.imaging.reference.ReferenceScan;
import org.asyndgan.protocol.ClassStatistics;
import org.asyndgan.protocol.RunSettings;

/** The reference scans of a run, if it has any. Only the centre reads them; the run file has their checksum. Immutable. */
public final class References {

    public static final References NONE = new References(List.of(), "", Augmentation.NONE, 0);

    /** The help text of {@code --reference}. */
    public static final String HELP =
            "Folder of unlabelled volumes, public or the centre's own, from which the images take"
                    + " their anatomy. Only for labels that these scans do not contain, such as lesions.";

    private final List<ReferenceScan> scans;
    private final String channel;
    private final ReferenceAnatomy anatomy;

    private References(List<ReferenceScan> scans, String channel, Augmentation symmetry, double sliceSpacing) {
        this.scans = scans;
        this.channel = channel;
        this.anatomy = new ReferenceAnatomy(scans, symmetry, sliceSpacing);
    }

    /**
     * Reads the references for a new run, whose settings must then be {@linkplain #pinnedIn pinned}.
     *
     * @throws CodedException ADG-224 if they are invalid, ADG-225 if the run cannot use them, ADG-226 if its settings
     *     call for other references
     */
    public static References forNewRun(RunSettings run, Optional<Path> folder) {
        if (folder.isEmpty()) {
            if (run.usesReferences() || !run.reference().channel().isEmpty()) {
                throw changed(run, "is set to use reference scans. Pass their folder with --reference");
            }
            return NONE;
        }
        requireSuitable(run);
        String name = run.reference().channel().isEmpty()
                ? defaultChannel(run)
                : run.reference().channel();
        int channel = run.with("reference.channel", name).referenceChannel();
        var references = new References(
                ReferenceScan.readAll(folder.get(), run.dataset(), channel),
                name,
                run.image().symmetry(),
                run.image().sliceSpacing());
        if (run.usesReferences() && !run.reference().checksum().equals(references.checksum())) {
            throw changed(
                    run,
                    "has other reference scans than those in " + folder.get()
                            + ". Restore the original files, or start a new run");
        }
        return references;
    }

    /** Reads the references of an existing run; fails with ADG-226 unless they are those that it started with. */
    public static References of(RunSettings run, Optional<Path> folder) {
        if (folder.isPresent() && !run.usesReferences()) {
            throw changed(run, "was started without reference scans. Remove --reference, or start a new run");
        }
        return forNewRun(run, folder);
    }

    private static void requireSuitable(RunSettings run) {
        if (!run.dataset().hasVolumes()) {
            throw misfit("a run on volumes, but this one is on pictures. Remove --reference");
        }
        if (!run.image().body()) {
            throw misfit("body masks, into which the scans are fitted. Set --image-body, or remove --reference");
        }
        if (!run.generatorNetwork().paints()) {
            throw misfit("a generator that paints, unlike " + run.generator().kind()
                    + ". Set --generator-kind refiner, or remove --reference");
        }
    }

    /** Public anatomical MR scans are mostly T1-weighted. */
    private static String defaultChannel(RunSettings run) {
        List<String> names = Modality.names(run.image().modalities());
        return names.stream()
                .filter(name -> name.matches("(?i)t1[wn]?"))
                .findFirst()
                .orElse(names.get(0));
    }

    private static CodedException misfit(String need) {
        return new CodedException(ErrorCode.REFERENCE_MISFIT, "--reference needs " + need + ".");
    }

    private static CodedException changed(RunSettings run, String problem) {
        return new CodedException(ErrorCode.REFERENCE_CHANGED, "Run " + run.name() + " " + problem + ".");
    }

    /** Returns the run with the channel and the checksum of these references. */
    public RunSettings pinnedIn(RunSettings run) {
        return run.with(Map.of("reference.channel", channel, "reference.checksum", checksum()));
    }

    private String checksum() {
        String content =
                scans.stream().map(scan -> scan.voxelHash() + scan.spacing()).collect(Collectors.joining());
        return scans.isEmpty() ? "" : Sha256.hex(content.getBytes(StandardCharsets.US_ASCII));
    }

    /** Fails with ADG-225 if there are references and they do not fit the sites' masks. */
    public void requireFit(RunSettings run, Map<String, List<LabelMap>> masksBySite) {
        if (!scans.isEmpty()) {
            ReferenceFit.require(anatomy, masksBySite, run.classTable());
        }
    }

    /** Fails with ADG-225 if there are references, but no statistics with which to paint their tissue bands. */
    public void requireBands(RunSettings run, List<ClassStatistics> published) {
        boolean hasBands = published.stream()
                .flatMap(site -> site.entries().stream())
                .anyMatch(entry -> entry.classIndex() >= run.classes());
        if (!scans.isEmpty() && !hasBands) {
            throw misfit("a site with at least " + ClassStatistics.MIN_PATIENTS + " patients that has the channel "
                    + channel + " and shares class statistics, but none has joined. Start a run without --reference");
        }
    }

    /**
     * Returns the map to paint for a whole mask, which has {@link RunSettings#paintedClasses} classes.
     *
     * @param hasBodies whether the mask's site shares bodies; if not, the outline is a reference's too
     */
    public LabelMap fill(LabelMap mask, boolean hasBodies, Seed seed) {
        return scans.isEmpty() ? mask : fill(CaseMask.of(mask), hasBodies, seed).slice(0);
    }

    /** Fills all slices of a case from one reference scan. */
    CaseMask fill(CaseMask mask, boolean hasBodies, Seed seed) {
        if (scans.isEmpty()) {
            return mask;
        }
        return hasBodies ? anatomy.fill(mask, seed.at("reference")) : anatomy.surround(mask, seed.at("reference"));
    }

    public List<ReferenceScan> scans() {
        return scans;
    }

    /** One line for the terminal. */
    public String describe() {
        return "Reference scans: " + scans.size() + ", assumed to resemble channel " + channel
                + " (--reference-channel)."
                + " The data set will show their anatomy; they must not contain what the labels mark";
    }
}
