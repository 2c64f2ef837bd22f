package org.asyndgan.cli.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.Seed;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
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
 * @param folder shows the first copies beside their real images; it exists only if there are any
 */
public record DatasetCopies(int images, int copies, Path folder) {

    private static final int MAX_PICTURES = 20;

    /**
     * Searches the data set, and replaces the folder's pictures.
     *
     * @param sites read with the run's image settings, one at a time
     * @throws org.asyndgan.base.CodedException ADG-624 if a picture cannot be written
     */
    public static DatasetCopies find(
            RunSettings run, List<TrainingSample> synthetic, List<SiteDataset> sites, Path folder, Screen screen) {
        screen.stage("Checking that no synthetic image copies a real one");
        FolderTree.discard(folder);
        Set<Integer> copies = new HashSet<>();
        long done = 0;
        for (SiteDataset site : sites) {
            // These masks are sent nowhere, so they need no real secret.
            SharedMasks masks = new SharedMasks(new SiteId("own"), site, new byte[16], run, new Seed(run.seed()));
            var search = CopyFinder.inDataset(run, masks);
            for (int i = 0; i < synthetic.size(); i++) {
                Optional<CopyCheck.Alarm> copy = search.apply(synthetic.get(i));
                if (copy.isPresent() && copies.add(i) && copies.size() <= MAX_PICTURES) {
                    byte[] png = Drawing.image(copy.get().sideBySide(), run.isRgb());
                    new ResultFolder(folder).write("image-" + i + ".png", file -> Files.write(file, png));
                }
                screen.progress("comparisons", ++done, (long) sites.size() * synthetic.size(), "");
            }
        }
        return new DatasetCopies(synthetic.size(), copies.size(), folder);
    }

    /** States the result without naming a site or a file. */
    public String description() {
        return "All " + images + " images of the data set were compared with the real training images, and "
                + (copies == 0
                        ? "no copy was found."
                        : copies + " of them " + (copies == 1 ? "is a near copy." : "are near copies."));
    }

    /** Returns one warning if there are copies. */
    public List<String> alarms() {
        return copies == 0
                ? List.of()
                : List.of(description() + " Do not share the data set before you have looked at the pictures in "
                        + folder + ", which show the real image on the left.");
    }
}
