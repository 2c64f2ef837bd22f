package org.asyndgan.cli.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.Seed;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.discriminator.algorithm.copycheck.CopyAlarm;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.page.Drawing;
import org.asyndgan.segmentation.evaluation.ResultFolder;

/**
 * The result of comparing every image of a finished data set, as a whole, with the real training images of some sites.
 *
 * @param copies the number of synthetic images that copy a real one
 * @param isComplete false if most real images of a site were too empty to be compared, or if the run crops them at secret places
 * @param folder lists all copies, and shows the first ones beside their real images; it exists only if there are any
 */
public record DatasetCopies(int images, int copies, boolean isComplete, Path folder) {

    private static final int MAX_PICTURES = 20;

    /**
     * Searches the data set, replaces the folder, and prints the {@link #alarms}.
     *
     * @param sites read with the run's image settings, one at a time
     * @throws org.asyndgan.base.CodedException ADG-624 if a picture cannot be written
     */
    public static DatasetCopies find(
            RunSettings run, List<TrainingSample> synthetic, List<SiteDataset> sites, Path folder, Screen screen) {
        screen.stage("Checking that no synthetic image copies a real one");
        FolderTree.discard(folder);
        var results = new ResultFolder(folder);
        Map<Integer, String> copies = new TreeMap<>();
        boolean isComplete = true;
        long done = 0;
        for (SiteDataset site : sites) {
            // These masks are sent nowhere, so they need no real secret.
            SharedMasks masks = new SharedMasks(new SiteId("own"), site, new byte[16], run, new Seed(run.seed()));
            CopyFinder finder = CopyFinder.forDataset(run, masks);
            isComplete &= !finder.skipsMostImages() && !site.isCropped();
            for (int i = 0; i < synthetic.size(); i++) {
                Optional<CopyAlarm> copy = finder.findCopy(synthetic.get(i));
                if (copy.isPresent()) {
                    copies.put(
                            i, site.site() + "/" + site.names().get(copy.get().image()));
                }
                if (copy.isPresent() && copies.size() <= MAX_PICTURES) {
                    byte[] png = Drawing.image(copy.get().sideBySide(), run.isRgb());
                    results.write("image-" + i + ".png", file -> Files.write(file, png));
                }
                screen.progress("comparisons", ++done, (long) sites.size() * synthetic.size(), "");
            }
        }
        if (!copies.isEmpty()) {
            results.writeJson("real-images.json", copies);
        }
        var found = new DatasetCopies(synthetic.size(), copies.size(), isComplete, folder);
        found.alarms().forEach(screen::note);
        return found;
    }

    /** States the result without naming a site or a file. */
    public String description() {
        String result = copies == 0
                ? "no copy was found."
                : copies + " of them " + (copies == 1 ? "is a near copy." : "are near copies.");
        return "All " + images + " images of the data set were compared with the real training images, and " + result
                + (isComplete
                        ? ""
                        : " But copies could have been missed, because a site's real images are too empty to be compared, or larger than the run's crops.");
    }

    /** Returns one warning if there are copies, or if they could not be searched for. */
    public List<String> alarms() {
        if (copies == 0) {
            return isComplete ? List.of() : List.of(description());
        }
        return List.of(description() + " Do not share the data set before you have looked at the pictures in " + folder
                + ", which show the real image on the left.");
    }
}
