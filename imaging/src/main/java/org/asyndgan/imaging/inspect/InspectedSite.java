package org.asyndgan.imaging.inspect;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.DatasetException;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.DatasetSettings;
import org.asyndgan.imaging.dataset.LabelReader;
import org.asyndgan.imaging.dataset.LoadedCase;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Warning;

/**
 * A site's loaded cases and their inspection.
 *
 * @param inspection the inspection of this site alone
 */
public record InspectedSite(SiteDataset dataset, DatasetSummary summary, Inspection inspection) {

    /**
     * Loads a site in one pass if the classes are known, otherwise in two.
     *
     * @param classes the run's classes; empty to derive them from this site's labels
     * @throws DatasetException ADG-205 to 207, 209, 210 or 214 to 217 if a file is invalid
     */
    public static InspectedSite load(
            Path data, SiteFolder folder, Optional<ClassTable> classes, DatasetSettings settings) {
        return load(data, folder, classes, settings, loaded -> {});
    }

    /** Loads a site, and passes each case to {@code check} before it is resampled. */
    public static InspectedSite load(
            Path data,
            SiteFolder folder,
            Optional<ClassTable> classes,
            DatasetSettings settings,
            Consumer<LoadedCase> check) {
        DatasetFolder alone = new DatasetFolder(data, List.of(folder));
        ClassTable table = classes.orElseGet(() -> DatasetSummary.of(alone).classes());
        DuplicateImages duplicates = new DuplicateImages();
        SiteSurvey survey = new SiteSurvey(folder, LabelReader.of(folder), duplicates);
        SiteDataset dataset = SiteDataset.load(folder, table, settings, check.andThen(survey::add));
        DatasetSummary.Site site = survey.site();
        List<Warning> warnings = new ArrayList<>(site.warnings());
        warnings.addAll(duplicates.warnings());
        DatasetSummary summary = new DatasetSummary(List.of(site), table, site.images(), warnings, duplicates.notes());
        return new InspectedSite(dataset, summary, Inspection.of(alone, summary));
    }
}
