package org.asyndgan.discriminator.worker;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.generator.MaskLibrary;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.CaseMemory;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.LabelMapping;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.inspect.InspectedSite;
import org.asyndgan.imaging.volume.SliceCache;
import org.asyndgan.worker.MemoryCheck;
import org.asyndgan.worker.setting.Settings;
import org.asyndgan.worker.setting.SettingsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A site's images, loaded with the settings of one run.
 *
 * @param patients the patient id of each training image; empty if any is missing
 * @param names the file name of each training image; only the site's page may show them
 * @param heapBytes upper bound of their heap usage
 */
record SiteImages(RunSettings run, SiteDataset dataset, List<String> patients, List<String> names, long heapBytes) {

    private static final Logger LOG = LoggerFactory.getLogger(SiteImages.class);

    /**
     * Lists the site's files and runs the checks that do not depend on a run.
     *
     * @param state the state folder, where volumes are converted to slices
     */
    static SiteFolder list(SiteProperties properties, Path state) {
        if (properties
                .ledger()
                .filter(ledger -> ledger.startsWith(state.toAbsolutePath().normalize()))
                .isPresent()) {
            throw SettingsException.refused(
                    "privacy-ledger " + properties.privacyLedger() + " is inside the state folder " + state
                            + ", which may be deleted or restored from a backup; put the ledger elsewhere");
        }
        LabelMapping mapping =
                Settings.mapped(SiteProperties.PREFIX + ".label-map", () -> LabelMapping.parse(properties.labelMap()));
        Path slices = state.resolve("site-" + properties.site() + ".slices");
        Path data = SliceCache.of(
                Path.of(properties.data()), slices, report -> LOG.info("Cut volumes into slices folder={}", slices));
        SiteFolder folder = SiteFolder.open(data).named(properties.name()).with(mapping);
        folder.require(Split.TRAIN, 1);
        if (properties.privacyUnit() == PrivacyUnit.PATIENT
                && patientsIn(folder).isEmpty()) {
            throw SettingsException.refused("privacy-unit=patient needs the patient of every training image; add a"
                    + " column patient to manifest.csv, or set privacy-unit=image, which is a weaker guarantee");
        }
        if (properties.privacyEpsilon() != null
                && properties.privacyUnit() == null
                && patientsIn(folder).isEmpty()
                && !folder.patients(Split.TRAIN).isEmpty()) {
            throw SettingsException.refused("manifest.csv names the patient of some training images but not of all, so"
                    + " differential privacy cannot protect patients; add the missing ids, or set privacy-unit=image,"
                    + " which is a weaker guarantee");
        }
        return folder;
    }

    /** Loads the images or throws a {@link CodedException}. {@code heldBytes} is the heap used by another run. */
    static SiteImages read(SiteProperties properties, Path state, RunSettings run, long heldBytes) {
        run.requireNetworksFit();
        SiteFolder folder = list(properties, state);
        long masks = (long) folder.cases(Split.TRAIN).size() * run.image().views();
        if (masks > MaskLibrary.maxMasksPerSite(run)) {
            throw SettingsException.refused("The site would share " + masks + " masks, but the generator accepts"
                    + " at most "
                    + MaskLibrary.maxMasksPerSite(run)
                    + " of this size; use fewer images, or a run with fewer --image-views");
        }
        int size = run.image().size();
        long bytes = CaseMemory.of(folder, run.dataset()).loading() + masks * size * size;
        MemoryCheck.require(
                run.discriminatorNetwork().memory(run.batchSize(), size, size).plusImages(bytes + heldBytes));

        var classes = Optional.of(new ClassTable(run.image().labels()));
        InspectedSite read = InspectedSite.load(Path.of(properties.data()), folder, classes, run.dataset());
        int warnings = read.inspection().warnings().size();
        if (warnings > 0) {
            LOG.warn("The data has warnings, which `asyndgan inspect` lists count={}", warnings);
        }
        read.inspection().requireAccepted(properties.ignoreWarnings(), "--ignore-warnings");
        List<String> names =
                folder.cases(Split.TRAIN).stream().map(CaseFiles::name).toList();
        return new SiteImages(run, read.dataset(), patientsIn(folder), names, bytes);
    }

    /**
     * Sanitizes an error from {@link #list} or {@link #read} for logs and {@code /health}. Messages from the image
     * readers contain file names and patient ids, so only the error code is kept.
     */
    static CodedException withoutFileNames(SiteProperties properties, RuntimeException error) {
        if (error instanceof CodedException coded
                && (coded instanceof SettingsException
                        || coded.code() == ErrorCode.OUT_OF_MEMORY
                        || !Files.isDirectory(Path.of(properties.data())))) {
            return coded;
        }
        return new CodedException(
                CodedException.in(error).map(CodedException::code).orElse(ErrorCode.RUN_UNSUITABLE),
                "The files in " + properties.data()
                        + " cannot be used, or do not fit the run. Logs omit patient file names. For details, run"
                        + " `asyndgan inspect`, or `asyndgan site --dry-run` with the run file.");
    }

    /** Returns the number of patients. If any patient id is missing, each image counts as one patient. */
    long patientCount() {
        return patients.isEmpty()
                ? dataset.trainSize()
                : patients.stream().distinct().count();
    }

    private static List<String> patientsIn(SiteFolder folder) {
        List<CaseFiles> files = folder.cases(Split.TRAIN);
        List<String> named =
                files.stream().flatMap(file -> file.patient().stream()).toList();
        return named.size() == files.size() ? named : List.of();
    }
}
