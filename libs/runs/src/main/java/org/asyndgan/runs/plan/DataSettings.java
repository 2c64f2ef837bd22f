package org.asyndgan.runs.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.Grid;
import org.asyndgan.imaging.inspect.SiteProfile;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.scan.Fit;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.RunSettings;

/** Fills in the run settings that follow from the sites' profiles. */
public final class DataSettings {

    /** The largest size that the sites' default policy allows. */
    private static final int MAX_SIZE = 512;

    private static final int MIN_SIZE = 16;

    /** The paper's generator trains on whole images, which the sites' default policy allows up to this size. */
    private static final int MAX_WHOLE_PICTURE = 256;

    private static final int MAX_SOURCE_SIZE = 65_536;
    private static final int PATCH = 64;

    /** Smaller differences in resolution come from rounding the image size. */
    private static final double COARSER = 1.05;

    private final RunSettings requested;
    private final Set<String> given;
    private final DataProfile data;
    private final Map<String, Object> chosen = new HashMap<>();

    private DataSettings(RunSettings requested, Set<String> given, DataProfile data) {
        this.requested = requested;
        this.given = given;
        this.data = data;
    }

    /**
     * Returns the run with the settings that suit the data. Images keep their resolution unless a size or spacing is given.
     *
     * @param given paths of the settings that the user or the preset specified
     * @param data measured in the plane that the user specified, if any
     * @throws org.asyndgan.base.CodedException ADG-210 if the sites' units differ and the user has not chosen the channels
     */
    public static RunSettings apply(RunSettings run, Set<String> given, DataProfile data) {
        var settings = new DataSettings(run, given, data);
        settings.chooseChannels();
        settings.chooseClasses();
        settings.chooseForPartialLabels();
        settings.choose("image.symmetry", data.symmetry());
        settings.choose("image.patch", Math.max(PATCH, new RunNetworks(run).sizeMultiple()));
        if (data.grid().hasVolumes()) {
            settings.chooseForVolumes(data.grid());
        } else {
            settings.chooseForPictures(data.grid());
        }
        RunSettings suited = run.with(settings.chosen);
        // Fails for an unknown label now, rather than when the masks have arrived.
        suited.organClasses();
        return suited;
    }

    /** The only rule of precedence: the user's settings override the data's, which override the defaults. */
    private void choose(String path, Object value) {
        if (!given.contains(path)) {
            chosen.put(path, value);
        }
    }

    private void chooseChannels() {
        if (!given.contains("image.channels")) {
            data.requireSameUnits();
        }
        choose(
                "image.channels",
                data.channels().stream().map(Modality::toString).toList());
        if (data.lacksChannels()) {
            // No gradient would constrain a missing channel in its site's own style, so all sites share one style.
            choose("generator.siteCode", 0);
            choose("segmentation.augmentation", "strong,drop-channel=1@0.3");
        }
    }

    private void chooseClasses() {
        ClassTable classes = data.classes();
        if (given.contains("image.labels") && !requested.image().labels().equals(classes.values())) {
            return;
        }
        choose("image.labels", classes.values());
        if (!classes.names().isEmpty()) {
            choose(
                    "image.classNames",
                    IntStream.range(0, classes.classes())
                            .mapToObj(classes::name)
                            .toList());
        }
        List<String> regions = new ArrayList<>();
        data.regions()
                .forEach((name, values) -> regions.add(
                        values.stream().map(String::valueOf).collect(Collectors.joining("+", name + "=", ""))));
        choose("image.regions", regions);
    }

    private void chooseForPartialLabels() {
        Collection<SiteProfile> sites = data.sites().values();
        if (sites.stream().anyMatch(site -> site.partialCases() > 0)) {
            choose("generator.siteCode", 0);
            choose(
                    "image.mixedBackground",
                    sites.stream().noneMatch(site -> PatientMinimum.isMetBy(site.completePatients())));
        }
    }

    /** Pictures keep their resolution up to the largest size. */
    private void chooseForPictures(Grid grid) {
        RunSettings.ImageSettings image = requested.image();
        choose("image.sourceSize", (int) Math.min(
                MAX_SOURCE_SIZE, Math.round(grid.shorterSide() * (image.fit() == Fit.RESIZE ? grid.aspect() : 1))));
        if (given.contains("image.size")) {
            return;
        }
        int unit = new RunNetworks(requested).sizeMultiple();
        int limit = requested.generator().kind() == GeneratorKind.TRANSPOSED ? MAX_WHOLE_PICTURE : MAX_SIZE;
        long size = image.loadSize() > 0
                ? image.loadSize() / unit * (long) unit
                : sizeFor(grid, image.spacing() > 0 ? image.spacing() : 1);
        choose("image.size", (int) Math.max(MIN_SIZE, Math.min(limit, size)));
    }

    /** The smallest image size that fits the networks and holds the field of view at this spacing. */
    private long sizeFor(Grid grid, double spacing) {
        int unit = new RunNetworks(requested).sizeMultiple();
        return (long) (Math.ceil((double) Math.round(grid.fieldOfView() / spacing) / unit) * unit);
    }

    private void chooseForVolumes(Grid grid) {
        Plane plane = requested.image().plane();
        if (plane != Plane.NONE && plane != grid.plane()) {
            // Another plane would only mislabel the synthetic volumes.
            throw new IllegalArgumentException("Most volumes are " + grid.plane()
                    + " stacks, which are cut as acquired and not in the " + plane + " plane; omit --image-plane");
        }
        choose("image.plane", grid.plane());
        choose("image.sliceSpacing", grid.sliceSpacing());
        choose("image.length", grid.length());
        choose("image.body", data.hasBodiesInAir());
        if (requested.image().loadSize() > 0 && !given.contains("image.spacing")) {
            // For volumes, the user's load size is expressed as a spacing.
            choose("image.spacing", spacingToFit(grid, requested.image().loadSize()));
            chosen.put("image.loadSize", 0);
        } else if (given.contains("image.size")) {
            choose("image.spacing", spacingToFit(grid, requested.image().size()));
        } else {
            chooseWholeSlices(grid);
        }
    }

    /** Chooses the image size that holds whole slices at the run's spacing or, if it has none, at the data's own. */
    private void chooseWholeSlices(Grid grid) {
        boolean hasSpacing = requested.image().spacing() > 0;
        double spacing = hasSpacing ? requested.image().spacing() : grid.pixelSpacing();
        long size = sizeFor(grid, spacing);
        if (size > MAX_SIZE && hasSpacing) {
            throw new IllegalArgumentException("At --image-spacing " + spacing + ", whole slices need " + size
                    + " pixels, more than the usual limit of " + MAX_SIZE
                    + "; choose a larger spacing, or set --image-size, to which they are cropped");
        }
        choose("image.size", Math.clamp(size, MIN_SIZE, MAX_SIZE));
        choose("image.spacing", size > MAX_SIZE ? spacingToFit(grid, MAX_SIZE) : spacing);
    }

    private static double spacingToFit(Grid grid, int size) {
        return Math.ceil(grid.fieldOfView() / size * 1e4 - 0.01) / 1e4;
    }

    private static String coarser(RunSettings run, Grid grid) {
        double factor = run.dataset().hasVolumes()
                ? run.image().spacing() / grid.pixelSpacing()
                : run.image().sourcePixels();
        return factor < COARSER
                ? ""
                : String.format(
                        Locale.ROOT,
                        ". That is %.1f times coarser than the data; see --image-size and --image-spacing",
                        factor);
    }

    /** Describes what the networks see, in one line. */
    public static String describe(RunSettings run, DataProfile data) {
        RunSettings.ImageSettings image = run.image();
        return "Images: " + image.size() + " x " + image.size() + " pixels"
                + (run.dataset().hasVolumes() ? " of " + image.spacing() + " mm, all " + image.plane() + " slices" : "")
                + (run.geometry().asksForVolumes() ? ", " + image.sliceSpacing() + " mm apart" : "")
                + (run.geometry().patchSize() < image.size()
                        ? ", trained in patches of " + run.geometry().patchSize()
                        : "")
                + ", channels " + String.join(", ", image.channels())
                + (image.body() ? "; the generator also gets body masks (--image-body)" : "")
                + coarser(run, data.grid());
    }
}
