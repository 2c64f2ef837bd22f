package org.asyndgan.imaging.prepared;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.Parallel;
import org.asyndgan.imaging.image.BodyCoverage;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelReader;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.scan.DatasetSettings;

/**
 * The one way from a site's cases to a {@link SiteDataset}: each case is decoded, its labels become the run's classes, and it
 * is resampled to the run's scale. The caller only chooses where the result is kept, which does not change it.
 *
 * <p>Every method fails with ADG-205 to 207, 210, 214 or 215 if a file is invalid or does not fit the run.
 */
public final class Preparation {

    private final SiteFolder site;
    private final LabelReader labels;
    private final ClassTable classes;
    private final DatasetSettings settings;

    private Preparation(SiteFolder site, ClassTable classes, DatasetSettings settings) {
        this.site = site;
        this.labels = site.labelReader();
        this.classes = classes;
        this.settings = settings;
    }

    /**
     * Finds the rule by which the site's label files are read.
     *
     * @param classes the class table that all sites of the run share
     */
    public static Preparation of(SiteFolder site, ClassTable classes, DatasetSettings settings) {
        return new Preparation(site, classes, settings);
    }

    /** Prepares every case, and keeps the result in the heap. */
    public SiteDataset onHeap() {
        return collect(Parallel.map(
                progressUnit(),
                site.cases(),
                Parallel.threads(),
                file -> prepare(read(file)).onHeap()));
    }

    /**
     * Prepares the cases that the cache lacks, and keeps the result on its disk.
     *
     * @return a data set that is readable until the cache's next use, unless it is {@linkplain CaseCache#pin pinned}
     * @throws CodedException ADG-412 if the cache cannot be written or its disk is too small
     */
    public SiteDataset cachedIn(CaseCache cache, CaseSurvey<?> survey) {
        return collect(cache.load(this, survey));
    }

    public LabelReader labels() {
        return labels;
    }

    SiteFolder site() {
        return site;
    }

    DatasetSettings settings() {
        return settings;
    }

    String progressUnit() {
        return "cases of " + site.name() + " prepared";
    }

    /** Describes all that determines a prepared case, apart from its own files. */
    String rule() {
        return List.of(
                        settings,
                        classes.values(),
                        labels.rule(),
                        site.description().matchesLabelsByIndex(),
                        site.description().overlapValues(),
                        new TreeMap<>(site.description().classes()))
                .toString();
    }

    LoadedCase read(CaseFiles file) {
        return LoadedCase.read(site, file, labels, settings.reading());
    }

    PreparedCase prepare(LoadedCase loaded) {
        return PreparedCase.of(loaded, classes, settings);
    }

    /** Takes one prepared case for each case of the site, in the same order. */
    private SiteDataset collect(List<PreparedCase> all) {
        Map<Split, List<WorkingCase>> cases = new EnumMap<>(Split.class);
        Map<Set<Integer>, Path> missing = new LinkedHashMap<>();
        BodyCoverage coverage = BodyCoverage.NONE;
        for (int i = 0; i < all.size(); i++) {
            CaseFiles file = site.cases().get(i);
            PreparedCase prepared = all.get(i);
            if (file.split() == Split.TRAIN) {
                missing.putIfAbsent(prepared.missingChannels(), file.image());
                coverage = coverage.plus(prepared.coverage());
            }
            cases.computeIfAbsent(file.split(), split -> new ArrayList<>())
                    .addAll(WorkingCase.annotated(prepared.slices()));
        }
        if (cases.containsKey(Split.TRAIN) && cases.get(Split.TRAIN).isEmpty()) {
            throw new DatasetException(
                    ErrorCode.LABELS_UNUSABLE,
                    "All pixels of the training cases of site " + site.name()
                            + " are ignored. Check --label-map and the label ignore in dataset.json.");
        }
        if (missing.size() > 1) {
            throw new DatasetException(
                    ErrorCode.CHANNEL_MISMATCH,
                    "The cases of " + missing.values() + " have different channels; a constant one counts as missing."
                            + " A site may lack a channel, but"
                            + " then in all its training cases: add the missing files, or make these cases two sites.");
        }
        return new SiteDataset(
                site.name(),
                settings,
                missing.keySet().stream().findFirst().orElse(Set.of()),
                coverage,
                split -> cases.getOrDefault(split, List.of()));
    }
}
