package org.asyndgan.segmentation.worker;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.HeldOut;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.dataset.WarningCode;
import org.asyndgan.imaging.inspect.AnnotationSurvey;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.setting.SettingsException;
import org.asyndgan.unet.SegmentationData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds and reads the real cases in the trainer's test folders. */
final class TestFolders {

    private static final Logger LOG = LoggerFactory.getLogger(TestFolders.class);

    private TestFolders() {}

    /**
     * Reads the validation and test images into a cache in this folder.
     *
     * @throws org.asyndgan.imaging.dataset.DatasetException if a folder or file is invalid, or a site has no test case
     */
    static SegmentationData read(RunSettings run, List<SiteFolder> sites, SegmenterProperties properties, Path cache) {
        SegmentationData data = SegmentationData.cached(run, sites, List.of(), cache);
        if (!sites.isEmpty()
                && !run.image().classProfiles().isEmpty()
                && properties.accepted().size() < WarningCode.values().length) {
            DatasetSummary summary = DatasetSummary.of(
                    new DatasetFolder(Path.of(""), sites), run.image().plane());
            Warning.requireAccepted(run.conventions().compare(summary.profile()), properties.accepted());
        }
        sites.forEach(site -> AnnotationSurvey.requireDeclared(
                site, run.classTable(), run.image().plane(), properties.accepted()));
        return data;
    }

    /** Lists the sites of all test folders. */
    static List<SiteFolder> find(RunSettings run, SegmenterProperties properties) {
        Map<String, SiteFolder> sites = new TreeMap<>();
        for (String folder : properties.testFolders()) {
            for (SiteFolder site :
                    DatasetFolder.open(Path.of(folder), HeldOut.ALL).sites()) {
                site.require(Split.TEST, 1);
                if (sites.put(site.name(), site.with(properties.mapping()).numberedAs(run.classTable())) != null) {
                    throw SettingsException.refused("--test contains a duplicate site " + site.name() + " in " + folder
                            + "; site names must be unique, so list each site once or rename a folder");
                }
            }
        }
        for (SiteFolder site : sites.values()) {
            Optional<String> conflict = run.classTable().conflictWith(site);
            if (conflict.isPresent() && !properties.accepted().contains(WarningCode.CLASS_NAMES)) {
                throw SettingsException.refused(conflict.get());
            }
        }
        var all = new DatasetFolder(Path.of(""), List.copyOf(sites.values()));
        NameCheck.ofChannels(all, run.dataset()).findings().forEach(finding -> LOG.warn("{}", finding));
        return all.sites();
    }
}
