package org.asyndgan.segmentation.worker;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.segmentation.SegmentationData;
import org.asyndgan.core.segmentation.SegmentationTraining;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.HeldOut;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.volume.SliceCache;
import org.asyndgan.worker.MemoryCheck;
import org.asyndgan.worker.setting.SettingsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds and reads the real pairs that the trainer is given. */
final class TestFolders {

    private static final Logger LOG = LoggerFactory.getLogger(TestFolders.class);

    private TestFolders() {}

    /**
     * Reads all images, after a check that they and a U-Net fit into memory.
     *
     * @param state takes the slices of volumes
     * @param withTraining whether training pairs are kept
     * @throws org.asyndgan.imaging.dataset.DatasetException if a folder or a file is wrong, or a site has no test pair
     * @throws SettingsException if two sites have one name, or own pairs are asked for and there are none
     */
    static SegmentationData read(RunSettings run, SegmenterProperties properties, Path state, boolean withTraining) {
        List<SiteFolder> sites = find(properties, state);
        List<String> toTrainOn =
                withTraining ? sites.stream().map(SiteFolder::name).toList() : List.of();
        MemoryCheck.require(
                SegmentationTraining.memory(run).plusImages(SegmentationData.heapBytes(run, sites, toTrainOn)));
        SegmentationData data = SegmentationData.load(run, sites, toTrainOn);
        if (properties.ownCases() && data.training().isEmpty()) {
            throw SettingsException.refused("--own-cases asks to learn from the training pairs of the test folders, and"
                    + " they have none; mark some \"train\" in the manifest, or leave the flag out");
        }
        return data;
    }

    private static List<SiteFolder> find(SegmenterProperties properties, Path state) {
        Map<String, SiteFolder> sites = new TreeMap<>();
        List<String> folders = properties.testFolders();
        HeldOut heldOut = properties.ownCases() ? HeldOut.FIFTH : HeldOut.ALL;
        for (int i = 0; i < folders.size(); i++) {
            Path slices = state.resolve("slices").resolve(Integer.toString(i));
            Path images = SliceCache.of(
                    Path.of(folders.get(i)), slices, report -> LOG.info("Cut volumes into slices folder={}", slices));
            for (SiteFolder site : DatasetFolder.open(images, heldOut).sites()) {
                site.require(Split.TEST, 1);
                if (sites.put(site.name(), site.with(properties.mapping())) != null) {
                    throw SettingsException.refused("--test names a second site " + site.name() + " in "
                            + folders.get(i) + ", but scores go by name; name each site once, or rename a folder");
                }
            }
        }
        return List.copyOf(sites.values());
    }
}
