package org.asyndgan.imaging.layout;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.labels.ColourTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.patients.NearDuplicates;
import org.asyndgan.imaging.patients.PatientCheck;
import org.asyndgan.imaging.patients.PatientGroups;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.patients.Watermark;
import org.asyndgan.imaging.problem.DatasetException;

/**
 * The cases that were found in a site's folder of any layout, before they have their patients, their split and their classes.
 *
 * @param cases their split is null unless the manifest or their folder gives one
 */
record FoundCases(
        Path folder,
        Optional<Manifest> manifest,
        DatasetJson declared,
        List<CaseFiles> cases,
        SkippedFiles.Count skipped) {

    /** Lists a site's folder; the manifest has only that site's rows. */
    static FoundCases in(Path folder, String called, Optional<Manifest> manifest) {
        boolean isOfRun = manifest.filter(Manifest::isOfRun).isPresent();
        DatasetJson declared = isOfRun ? DatasetJson.asWritten(folder) : DatasetJson.in(folder);
        var skipped = new SkippedFiles.Count();
        manifest.ifPresent(own -> requireRows(own, called));
        List<CaseFiles> cases = DicomExport.isOne(folder)
                ? new DicomExport(folder, skipped).cases(manifest, declared.channelNames())
                : new SiteScanner(folder, declared, skipped).cases(manifest);
        return new FoundCases(folder, manifest, declared, cases, skipped);
    }

    private static void requireRows(Manifest manifest, String site) {
        if (manifest.rows().isEmpty()) {
            throw new DatasetException(
                    ErrorCode.NO_IMAGES,
                    "Manifest " + manifest.path() + " lists no images for site " + site
                            + (manifest.sites().isEmpty() ? "" : ", only for " + Listing.some(manifest.sites()))
                            + ". Add its images under the name of its folder, or remove the manifest to use all files.");
        }
    }

    SiteFolder toSite(String name, HeldOut heldOut) {
        List<CaseFiles> found = NearDuplicates.grouped(
                PatientGroups.byDicomId(manifest.isPresent() ? PatientGroups.byName(real()) : real()));
        if (manifest.filter(Manifest::isOfRun).isEmpty()) {
            PatientCheck.requireDistinct(name, found);
        }
        Set<String> tested = heldOut.ofSite(
                name, found.stream().filter(files -> files.split() == null).toList());
        List<CaseFiles> split = found.stream()
                .map(files -> files.split() != null
                        ? files
                        : files.with(tested.contains(files.group()) ? Split.TEST : Split.TRAIN))
                .toList();
        return new SiteFolder(
                folder,
                name,
                split,
                LabelMapping.NONE,
                Structures.infer(
                        declared.withClasses(
                                ColourTable.in(folder).map(ColourTable::names).orElse(Map.of())),
                        split),
                skipped.total(manifest.map(Manifest::unusedColumns).orElse(List.of())));
    }

    /** Skips the cases that AsynDGAN has made, before anything splits or counts them. */
    private List<CaseFiles> real() {
        List<CaseFiles> real = new ArrayList<>();
        for (CaseFiles files : cases) {
            switch (Watermark.originOf(files)) {
                case USER -> real.add(files);
                case UNDECIDED -> skipped.addUndecided(files.name());
                case OWN_OUTPUT -> skipped.addOwnOutput(files.name());
            }
        }
        if (real.isEmpty()) {
            throw new DatasetException(
                    ErrorCode.NO_IMAGES,
                    "All " + cases.size() + " cases in " + folder + " " + SkippedFiles.OWN_OUTPUT
                            + " Use a folder with real cases instead, or move this one away from the other sites. "
                            + SkippedFiles.HOW_TO_USE);
        }
        return real;
    }
}
