package org.asyndgan.imaging.inspect;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.DatasetException;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.DatasetSettings;
import org.asyndgan.imaging.dataset.LabelReader;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Warning;

/**
 * A site's loaded pairs and their inspection.
 *
 * @param inspection of this site alone
 */
public record InspectedSite(SiteDataset dataset, Inspection inspection) {

    /**
     * Loads a site in one pass if the classes are known, otherwise in two.
     *
     * @param classes the run's classes; empty to derive them from this site's labels
     * @throws DatasetException ADG-205 to 207, 209, 210 or 214 to 217 if a file does not fit
     */
    public static InspectedSite load(
            Path data, SiteFolder folder, Optional<ClassTable> classes, DatasetSettings settings) {
        DatasetFolder alone = new DatasetFolder(data, List.of(folder));
        ClassTable table = classes.orElseGet(() -> DatasetSummary.of(alone).classes());
        SiteSurvey survey = new SiteSurvey(folder, LabelReader.of(folder));
        DuplicateImages twins = new DuplicateImages();
        SiteDataset dataset = SiteDataset.load(folder, table, settings, pair -> {
            survey.add(pair);
            twins.add(folder.name(), pair.file(), pair.image(), pair.label());
        });
        DatasetSummary.Site site = survey.site();
        List<Warning> warnings = new ArrayList<>(site.warnings());
        warnings.addAll(twins.warnings());
        DatasetSummary summary =
                new DatasetSummary(List.of(site), table, dataset.settings().channels(), warnings, twins.notes());
        return new InspectedSite(dataset, Inspection.of(alone, summary));
    }
}
