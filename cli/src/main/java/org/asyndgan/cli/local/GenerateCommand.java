package org.asyndgan.cli.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.DiskSpace;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.cli.option.LabelOptions;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.generator.algorithm.dataset.FurtherCases;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.folding.GeneratorMemory;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.CaseRenderer.Order;
import org.asyndgan.generator.algorithm.image.CaseRenderer.Stages;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.output.MaskFolder;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runs.dataset.Markdown;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.algorithm.SampleFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code asyndgan generate}: makes more cases with the generator of a finished run. */
@Command(
        name = "generate",
        description =
                "Makes more synthetic cases with the generator of a finished run, as an nnU-Net v2 data set. Needs no broker.",
        footer = {
            "  ./asyndgan generate --generator runs/demo --cases 500 --style tissue --out more",
            "  ./asyndgan generate --generator generator.safetensors --masks my-labels --out mine"
        })
public final class GenerateCommand implements Runnable {
    /** An image that is enlarged by less looks no blurrier. */
    private static final double NOTABLE_ENLARGEMENT = 1.1;

    @Option(
            names = "--generator",
            required = true,
            paramLabel = "PATH",
            description = "The folder of a demo or train run, or " + GeneratorFile.NAME
                    + " from a generator's results folder.")
    private Path generator;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "New folder for the data set.")
    private Path out;

    @Option(
            names = "--cases",
            paramLabel = "N",
            description = "Number of volumes or pictures (100, or one per file of --masks).")
    private Optional<Integer> cases = Optional.empty();

    @Option(
            names = "--style",
            paramLabel = "SITE",
            description = "Imitates this site (default: all, mixed as in the run).")
    private Optional<String> style = Optional.empty();

    @Option(
            names = "--with-class",
            paramLabel = "CLASS",
            split = ",",
            description = "Names or label values of classes that every case must contain.")
    private List<String> classes = List.of();

    @Option(
            names = "--masks",
            paramLabel = "DIR",
            description =
                    "Your own label files, with the run's label values, instead of new masks. Each image gets the name and grid of its mask.")
    private Optional<Path> masks = Optional.empty();

    @Mixin
    private final LabelOptions labels = new LabelOptions();

    @Option(names = "--seed", paramLabel = "N", description = "Repeats an earlier result (default: random).")
    private long seed = new SplittableRandom().nextInt(Integer.MAX_VALUE);

    @Override
    public void run() {
        requireConsistentFlags();
        LogFile.anywhere();
        Path source = RunFolder.findResult(generator, GeneratorFile.NAME);
        RunFolder.ofResult(source).map(RunFolder::copies).filter(Files::exists).ifPresent(copies -> {
            throw new CodedException(
                    ErrorCode.COPY_ALARM,
                    "This generator has made near copies of real images, and further cases would not be checked. Look at"
                            + " the pictures in " + copies + ". If all are false alarms, pass a copy of " + source
                            + " to --generator.");
        });
        GeneratorFile file = GeneratorFile.read(source);
        Optional<DatasetValidation> verdict = RunFolder.verdictBeside(source);
        SyntheticFolder folder = new SyntheticFolder(out.toAbsolutePath().normalize());
        folder.requireNew();
        RunSettings run = file.run();
        GeneratorMemory.ofRendering(run).require();
        var further = new FurtherCases(file, style.map(file::style), new Seed(seed).at("generate"));
        try (Screen screen = Screen.open();
                CaseRenderer renderer = CaseRenderer.open(run, file.schedule(), file.weights());
                SampleFile samples = new SampleFile(folder.path().getParent(), run)) {
            file.origin().styleWarnings(run).forEach(screen::note);
            screen.stage("Preparing the masks, with seed " + seed);
            Optional<MaskFolder> own = masks.map(
                    path -> new MaskFolder(path, labels.mapping(), run.image().sliceSpacing()));
            List<FurtherCases.Case> planned = own.isPresent()
                    ? List.copyOf(withOwnMasks(further, own.get(), screen))
                    : further.withNewMasks(
                            cases.orElse(100),
                            requiredClasses(run),
                            (made, count) -> screen.progress("masks", made, count, ""));
            int count = planned.stream().mapToInt(one -> one.mask().depth()).sum();
            DiskSpace.require(
                    folder.path(),
                    (long) SampleFile.COPIES_WHEN_WRITTEN
                            * count
                            * run.geometry().bytesPerSample(),
                    ErrorCode.DATASET_NOT_WRITTEN,
                    "The data set",
                    "ask for fewer --cases");
            screen.stage("Generating the images");
            render(further, planned, count, renderer, samples, screen);
            screen.stage("Writing the data set");
            folder.write(
                    samples,
                    run.with("generator.realMasks", masks.isPresent()),
                    List.of(),
                    DatasetValidation.NONE,
                    appendix(verdict),
                    own);
            List<Integer> values = run.image().labels();
            if (verdict.filter(DatasetValidation::isPoor).isPresent()) {
                screen.note("The data set is in " + folder.path() + ". "
                        + aboutRun(verdict.get().text()));
            } else if (own.isPresent() && Collections.max(values) >= values.size()) {
                screen.note("The data set is in " + folder.path() + ". It keeps your label values " + values
                        + "; for nnU-Net, renumber them 0, 1, 2 and so on, also in dataset.json.");
            } else {
                screen.note(
                        "The data set is in " + folder.path()
                                + (verdict.isPresent()
                                        ? "; to train nnU-Net on it:"
                                        : ". The generator's file lacks the sites' verdict, so read it in the data card of the run's own data set. Unless it is POOR, this trains nnU-Net:"));
                screen.note(folder.nnUNet(folder.run()));
            }
        }
    }

    private void requireConsistentFlags() {
        if (cases.orElse(1) < 1) {
            throw new IllegalArgumentException("--cases " + cases.get() + " must be 1 or more");
        }
        if (masks.isPresent() && !classes.isEmpty()) {
            throw new IllegalArgumentException("--with-class chooses among new masks; remove it or --masks");
        }
        if (masks.isEmpty() && !labels.rules.isEmpty()) {
            throw new IllegalArgumentException("--label-map needs --masks");
        }
    }

    private List<Integer> requiredClasses(RunSettings run) {
        ClassTable table = run.classTable();
        Map<String, Integer> known = new LinkedHashMap<>();
        for (int k = 1; k < table.classes(); k++) {
            int classIndex = run.classLayout().classOf(k);
            known.put(table.values().get(k).toString(), classIndex);
            known.put(table.name(k), classIndex);
        }
        if (!known.keySet().containsAll(classes)) {
            throw new IllegalArgumentException(
                    "--with-class " + String.join(",", classes) + " is unknown; choose from " + known.keySet());
        }
        return classes.stream().map(known::get).toList();
    }

    private List<FurtherCases.Case> withOwnMasks(FurtherCases further, MaskFolder folder, Screen screen) {
        RunSettings run = further.file().run();
        List<Path> files = folder.files();
        if (cases.orElse(files.size()) < files.size()) {
            throw new IllegalArgumentException("--cases " + cases.get() + " would leave out some of the " + files.size()
                    + " masks; raise it, or remove files");
        }
        int count = folder.caseNames(cases.orElse(files.size())).size();
        List<MaskFolder.Fitted> fitted = files.stream()
                .map(path -> folder.read(path, run.classTable(), run.dataset()))
                .toList();
        DoubleSummaryStatistics finer = fitted.stream()
                .mapToDouble(MaskFolder.Fitted::enlargement)
                .filter(factor -> factor > NOTABLE_ENLARGEMENT)
                .summaryStatistics();
        if (finer.getCount() > 0) {
            screen.note(String.format(
                    Locale.ROOT,
                    "Warning: the generator has a coarser resolution than %d of the %d masks. Their images are enlarged"
                            + " up to %.1f times, and lack fine detail. For sharp ones, train at the masks' resolution.",
                    finer.getCount(),
                    files.size(),
                    finer.getMax()));
        }
        return new LazyList<>(
                count,
                number -> further.withLabels(
                        fitted.get(number % files.size()), number, files.get(number % files.size())));
    }

    private static void render(
            FurtherCases further,
            List<FurtherCases.Case> planned,
            int count,
            CaseRenderer renderer,
            SampleFile samples,
            Screen screen) {
        GeneratorFile file = further.file();
        List<Order> orders = new LazyList<>(planned.size(), number -> {
            FurtherCases.Case one = planned.get(number);
            return new Order(one.mask(), one.style(), further.seed().at(number));
        });
        renderer.renderAll(orders, Stages::finished, (order, slices) -> {
            for (int z = 0; z < slices.size(); z++) {
                samples.add(SyntheticSample.of(
                        file.version(),
                        samples.gathered(),
                        count,
                        z,
                        slices.get(z),
                        order.mask().fieldOfView(),
                        file.origin()));
            }
            screen.progress("images", samples.gathered(), count, "");
            return true;
        });
    }

    /** Like the rest of the data card, it names neither sites nor files. */
    private String appendix(Optional<DatasetValidation> verdict) {
        return "\n## Generated after the run\n\nThese cases are from `asyndgan generate --seed " + seed + "`, in "
                + (style.isPresent() ? "the style of one site" : "mixed styles")
                + "; the shares above are those of the run's own data set. "
                + (masks.isPresent()
                        ? "The labels were supplied by the user, and each case has the name, size, spacing and position of its label file, whatever is said above."
                        : "The masks are built from the run's new masks.")
                + (classes.isEmpty() ? "" : " Every case contains: " + Markdown.text(String.join(", ", classes)) + ".")
                + verdict.map(known -> " " + Markdown.text(aboutRun(known.anonymousText())))
                        .orElse("") + "\n";
    }

    private static String aboutRun(String verdict) {
        return "The verdict on the run's own data set also concerns these cases. " + verdict;
    }
}
