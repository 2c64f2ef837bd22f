package org.asyndgan.imaging.inspect;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
     * Loads and inspects a site in one pass.
     *
     * @param check receives each case before it is resampled
     * @throws DatasetException ADG-205 to 207, 210 or 214 to 217 if a file is invalid
     */
    public static InspectedSite load(
            Path data, SiteFolder folder, ClassTable table, DatasetSettings settings, Consumer<LoadedCase> check) {
        DatasetFolder alone = new DatasetFolder(data, List.of(folder));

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
