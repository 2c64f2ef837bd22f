package org.asyndgan.runs.dataset;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.copycheck.CopyAlarm;
import org.asyndgan.discriminator.algorithm.copycheck.DatasetCopyFinder;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.scan.ScanFiles;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.page.Drawing;
import org.asyndgan.segmentation.evaluation.ResultFolder;

/**
 * The result of comparing every image of a finished data set, as a whole, with the real training images of some sites.
 *
 * @param copies the number of synthetic images that copy a real one
 * @param gaps what could not be searched, and why, as sentences
 * @param folder lists all copies, and shows the first ones beside their real images; it exists only if there are any
 */
public record DatasetCopies(int images, int copies, Set<String> gaps, Path folder) {

    private static final int MAX_PICTURES = 20;

    /** The images of one search, times their channels. They take 128 MiB. */
    private static final int MAPS_AT_ONCE = 4096;

    /**
     * Searches the data set, replaces the folder, and prints the {@link #alarms}.
     *
     * @param files the data set's image files, unless they have just been written from these samples
     * @param sites read with the run's image settings, one at a time
     * @throws org.asyndgan.base.CodedException ADG-460 if a case has more channels than the run, and ADG-624 if a
     *     picture cannot be written
     */
    public static DatasetCopies find(
            RunSettings run,
            List<TrainingSample> synthetic,
            List<Path> files,
            List<SiteDataset> sites,
            Path folder,
            ProgressDisplay screen) {
        screen.stage("Checking that no synthetic image copies a real one");
        FolderTree.discard(folder);
        var results = new ResultFolder(folder);
        Map<String, String> inSamples = new TreeMap<>();
        Map<String, String> inFiles = new TreeMap<>();
        Map<Integer, String> channels = new TreeMap<>();
        run.image().modalities().forEach(channel -> channels.put(channels.size(), channel.name()));
        List<ScanFiles> cases =
                List.copyOf(ScanFiles.group(files, name -> true, channels).values());
        Set<String> gaps = new TreeSet<>();
        Set<String> unsearched = new TreeSet<>();

        for (SiteDataset site : sites) {
            // These masks are sent nowhere, so they need no real secret.
            SharedMasks masks = new SharedMasks(new SiteId("own"), site, new byte[16], run, new Seed(run.seed()));
            var search = new Search(run, site, new DatasetCopyFinder(run, masks), results, screen);
            if (search.finder().skipsMostImages()) {
                gaps.add("At the run's scale, most real images of a site are too empty to be compared.");
            }
            if (site.isCropped()) {
                gaps.add("The run crops the real images, and only a part of each was compared.");
            }
            search.samples(synthetic, inSamples);
            unsearched.addAll(search.cases(cases, inFiles));
        }
        if (!unsearched.isEmpty()) {
            gaps.add("Look at these cases before you share them, because they have other units or a larger field"
                    + " than the run: " + String.join(", ", unsearched) + ".");
        }
        // In an intact data set, each copy is found in both places.
        var found = new DatasetCopies(synthetic.size(), Math.max(inSamples.size(), inFiles.size()), gaps, folder);
        if (found.copies() > 0) {
            inFiles.putAll(inSamples);
            results.writeJson("real-images.json", inFiles);
        }
        found.alarms().forEach(screen::note);
        return found;
    }

    /** Fails with ADG-450 if there is a copy. */
    public void requireNone() {
        if (copies > 0) {
            throw new CodedException(ErrorCode.COPY_ALARM, alarms().get(0));
        }
    }

    /** States the result without naming a site or a real image. */
    public String description() {
        if (!gaps.isEmpty()) {
            return "The search for copies of real images is incomplete. " + String.join(" ", gaps)
                    + " Near copies among the rest: " + copies + ".";
        }
        String result = copies == 0
                ? "no copy was found."
                : copies + " of them " + (copies == 1 ? "is a near copy." : "are near copies.");
        return "All " + images + " images of the data set were compared with the real training images, and " + result;
    }

    /** Returns one warning if there are copies, or if they could not be searched for. */
    public List<String> alarms() {
        if (copies == 0) {
            return gaps.isEmpty() ? List.of() : List.of(description());
        }
        return List.of(description() + " Do not share the data set before you have looked at the pictures in " + folder
                + ", which show the real image on the left.");
    }

    /** Searches for one site's images. Each copy is added to a map from its name to that of the real image. */
    private record Search(
            RunSettings run, SiteDataset site, DatasetCopyFinder finder, ResultFolder results, ProgressDisplay screen) {

        void samples(List<TrainingSample> samples, Map<String, String> copies) {
            int atOnce = MAPS_AT_ONCE / run.channels();
            for (int first = 0; first < samples.size(); first += atOnce) {
                int end = Math.min(samples.size(), first + atOnce);
                search(first, end, samples::get, "image-", copies);
                screen.progress("images, for " + site.site(), end, samples.size(), "");
            }
        }

        /** Returns the names of the cases that could not be searched as a whole. */
        Set<String> cases(List<ScanFiles> cases, Map<String, String> copies) {
            Set<String> unsearched = new TreeSet<>();
            for (int i = 0; i < cases.size(); i++) {
                if (!scan(Scan.read(cases.get(i), run.image().reading()), copies)) {
                    unsearched.add(cases.get(i).name());
                }
                screen.progress("files, for " + site.site(), i + 1, cases.size(), "");
            }
            return unsearched;
        }

        private boolean scan(Scan scan, Map<String, String> copies) {
            if (scan.channelNumbers().size() + scan.constantChannels().size()
                    > run.image().modalities().size()) {
                throw new CodedException(
                        ErrorCode.OTHER_DATASET,
                        "Case " + scan.files().first() + " has more channels than its run, so the generator has not"
                                + " made it. Do not share the data set, and ask the centre for an unchanged copy.");
            }
            Resize size = scan.scaled(run.dataset());
            IntFunction<FloatTensor> slices;
            try {
                slices = scan.normalized(run.dataset(), size);
            } catch (DatasetException e) {
                // A synthetic case can fail the checks of units, such as a CT without fat.
                return false;
            }
            int side = run.image().size();
            LabelMap noLabels = LabelMap.generate(side, side, 2, p -> 0);
            var frame = new Frame(size.height(), size.width(), side);
            Crop centre = Crop.centred(frame.rows(), frame.columns(), side);
            search(
                    0,
                    scan.slices(),
                    z -> new TrainingSample(centre.of(frame.around(slices.apply(z))), noLabels),
                    scan.files().name() + "-",
                    copies);
            return Math.max(size.height(), size.width()) <= side;
        }

        private void search(
                int first, int end, IntFunction<TrainingSample> images, String prefix, Map<String, String> copies) {
            List<Optional<CopyAlarm>> found =
                    finder.findCopies(new LazyList<>(end - first, i -> images.apply(first + i)));
            for (int i = first; i < end; i++) {
                String name = prefix + i;
                found.get(i - first).ifPresent(copy -> {
                    copies.put(name, site.site() + "/" + site.names().get(copy.image()));
                    if (copies.size() <= MAX_PICTURES) {
                        results.write(
                                name + ".png",
                                file -> Files.write(file, Drawing.image(copy.sideBySide(), run.isRgb())));
                    }
                });
            }
        }
    }
}
