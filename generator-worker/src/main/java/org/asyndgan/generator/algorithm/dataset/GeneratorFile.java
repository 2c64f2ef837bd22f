package org.asyndgan.generator.algorithm.dataset;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.LazyList;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.PackedLabels;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.imaging.mask.MaskLimits;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.Withdrawal;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.checkpoint.SnapshotException;
import org.asyndgan.runtime.checkpoint.StateJson;

/**
 * Everything that is needed to generate cases after a run, as one safetensors file. It contains no real mask, but the
 * names and mean intensities of the sites that were in the data set.
 *
 * @param weights the moving average of the generator's weights
 * @param schedule the noise levels at which the draft network has learnt, if there is one
 * @param origin that of the run's data set
 * @param examples new masks, from which further ones are built
 * @param organs the classes that the examples have as organs
 * @param limits those of the real masks, which further ones must pass; empty if the run could make no good new masks
 */
public record GeneratorFile(
        RunSettings run,
        NetworkFile weights,
        NoiseSchedule schedule,
        GeneratorVersion version,
        SampleOrigin origin,
        List<Style> styles,
        List<Example> examples,
        List<Integer> organs,
        Optional<MaskLimits> limits) {

    /** The file's name in the results folder of its run. */
    public static final String NAME = "generator.safetensors";

    private static final String CONTENTS = "generation";

    /** Each example has its own metadata entry, because JSON parsers limit the length of a string. */
    private static final String EXAMPLE = "example.";

    /** Reads a file; fails with ADG-715 unless {@link #writeTo} wrote it, with the pre-trained weights of this build. */
    public static GeneratorFile read(Path path) {
        try {
            NetworkFile file = NetworkFile.read(path);
            if (!file.metadata().containsKey(CONTENTS)) {
                throw new IOException("it has only weights");
            }
            Contents contents = StateJson.read(file.metadata().get(CONTENTS), Contents.class);
            List<Example> examples = new ArrayList<>();
            while (file.metadata().containsKey(EXAMPLE + examples.size())) {
                examples.add(StateJson.read(file.metadata().get(EXAMPLE + examples.size()), Example.class));
            }
            if (examples.isEmpty()) {
                throw new IOException("it is incomplete");
            }
            RunSettings run = RunSettings.fromStoredJson(path, contents.run());
            // The upscaler comes from this build, and not from the file.
            if (!new RunNetworks(run).hasBuiltInWeights()) {
                throw new CodedException(
                        ErrorCode.GENERATOR_FILE_UNUSABLE,
                        path
                                + " needs other pre-trained weights than this version of AsynDGAN has. Use the version that wrote it, or train again.");
            }
            return new GeneratorFile(
                    run,
                    file,
                    contents.schedule(),
                    contents.version(),
                    contents.toOrigin(),
                    contents.styles(),
                    examples,
                    contents.organs(),
                    Optional.ofNullable(contents.limitsOrNull()));
        } catch (IOException | IllegalArgumentException | SnapshotException e) {
            String why = e instanceof SnapshotException
                    ? "it is damaged"
                    : FileErrors.reason(e).replaceFirst("\\.$", "");
            throw new CodedException(
                    ErrorCode.GENERATOR_FILE_UNUSABLE,
                    path + " is not a usable generator: " + why + ". Use the " + NAME
                            + " that a finished run leaves in its results folder.",
                    e);
        }
    }

    /** Writes the file atomically, or fails with ADG-715. */
    public void writeTo(Path path) {
        Map<String, String> metadata = new TreeMap<>(weights.metadata());
        metadata.put(
                CONTENTS,
                StateJson.write(new Contents(
                        run.toJson(),
                        schedule,
                        version,
                        styles,
                        origin.seed(),
                        origin.shares(),
                        origin.sitesWithoutAlarm(),
                        origin.sitesWithAlarm(),
                        origin.withdrawals(),
                        origin.denoisers(),
                        origin.unlearntClasses(),
                        organs,
                        limits.orElse(null))));
        for (int i = 0; i < examples.size(); i++) {
            metadata.put(EXAMPLE + i, StateJson.write(examples.get(i)));
        }
        try {
            new NetworkFile(weights.tensors(), metadata).writeTo(path);
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.GENERATOR_FILE_UNUSABLE,
                    path + " cannot be written: " + FileErrors.reason(e)
                            + ". Free up space, and restart the generator.",
                    e);
        }
    }

    /** The masks of the examples, with the run's classes. */
    public List<CaseMask> masks() {
        int side = run.image().size();
        return new LazyList<>(
                examples.size(),
                i -> new CaseMask(
                        examples.get(i).slices().stream()
                                .map(runs -> new PackedLabels(side, side, run.classes(), runs))
                                .toList(),
                        examples.get(i).fieldOfView()));
    }

    /** The sites whose styles the data set has. */
    public List<SiteId> sites() {
        return styles.stream().map(Style::site).toList();
    }

    /** Returns a site's style; throws {@link IllegalArgumentException} if the generator has none of that name. */
    public Style style(String site) {
        return styles.stream()
                .filter(style -> style.site().slug().equals(site))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(
                        "The generator has no style " + site + "; choose one of " + sites()));
    }

    /** A new mask as {@link PackedLabels}, and the style that the data set gave it. */
    public record Example(SiteId style, List<byte[]> slices, FieldOfView fieldOfView) {}

    /** The JSON part of the file. */
    record Contents(
            String run,
            NoiseSchedule schedule,
            GeneratorVersion version,
            List<Style> styles,
            long seed,
            List<SiteShare> shares,
            int sitesWithoutAlarm,
            int sitesWithAlarm,
            List<Withdrawal> withdrawals,
            int denoisers,
            List<Integer> unlearntClasses,
            List<Integer> organs,
            MaskLimits limitsOrNull) {

        SampleOrigin toOrigin() {
            return new SampleOrigin(
                    seed,
                    shares,
                    sitesWithoutAlarm,
                    sitesWithAlarm,
                    withdrawals,
                    0,
                    MaskComparison.NONE,
                    denoisers,
                    unlearntClasses);
        }
    }
}
