package org.asyndgan.runs.report;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.CaseRenderer.Stages;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runtime.page.ClassColours;

/** Sets real images, drafts and finished images side by side for each site, and for volumes in all three planes. */
public final class SiteExamples {

    private static final int PICTURES = 3;

    private static final String NOTE = "Each row shows a real case, and a synthetic one that was generated for"
            + " this report. A volume has one row for each plane. No case was picked by its looks.";

    private static final String STAGES_NOTE = " A draft that is smaller than the images is upscaled by a pre-trained"
            + " network. Only the last change, to the finished image, is what the site's discriminator has taught.";

    private SiteExamples() {}

    /** Generates and renders a few cases in each style of a finished run. */
    public static String html(RunFolder folder, LocalData data) {
        GeneratorFile generator = GeneratorFile.read(RunFolder.findResult(folder.path(), GeneratorFile.NAME));
        RunSettings run = generator.run();
        LabelMap anyLabels = run.classLayout().toLabels(generator.masks().get(0).slice(0));
        String note = run.draftSteps() > 0 ? NOTE + STAGES_NOTE : NOTE;
        var html = new StringBuilder(Html.note(note) + Picture.legend(ClassColours.of(run, anyLabels), run));
        try (CaseRenderer renderer = CaseRenderer.open(run, generator.schedule(), generator.weights())) {
            for (Style style : generator.styles()) {
                SiteFolder site = data.sites().get(data.siteIds().indexOf(style.site()));
                List<CaseMask> masks = run.generator().realMasks()
                        ? data.loadAsShared(folder, site, run)
                                .caseMasks(Split.TRAIN, run.image().sliceSpacing())
                        : newMasks(generator, style);
                if (!masks.isEmpty()) {
                    html.append("<h3>Cases for site " + style.site() + "</h3>");
                    html.append(ofSite(renderer, style, masks, data.loadLabelled(site, run)));
                }
            }
        }
        return html.toString();
    }

    private static List<CaseMask> newMasks(GeneratorFile generator, Style style) {
        List<Integer> own = IntStream.range(0, generator.examples().size())
                .filter(i -> generator.examples().get(i).style().equals(style.site()))
                .boxed()
                .toList();
        return new LazyList<>(own.size(), i -> generator.masks().get(own.get(i)));
    }

    private static String ofSite(CaseRenderer renderer, Style style, List<CaseMask> allMasks, SiteDataset real) {
        RunSettings run = renderer.run();
        double spacing = run.image().sliceSpacing();
        List<CaseMask> masks = EvenlySpaced.of(allMasks, spacing > 0 ? 1 : PICTURES);
        var html = new StringBuilder();
        for (int i = 0; i < masks.size(); i++) {
            int image = (2 * i + 1) * real.trainSize() / (2 * masks.size());
            CaseMask mask = masks.get(i);
            Stages stages = renderer.stages(
                    mask,
                    style,
                    new Seed(run.seed()).at("report").at(style.site().slug()).at(i));
            List<LabelMap> labels =
                    new LazyList<>(mask.depth(), z -> run.classLayout().toLabels(mask.slice(z)));
            List<TrainingSample> own = spacing > 0 ? volumeOf(real, image) : List.of(real.centredSample(image));
            UnaryOperator<List<TrainingSample>> cut =
                    slices -> slices.isEmpty() ? slices : sections(slices, labels, spacing, run);
            html.append(rows(
                    sections(own, new LazyList<>(own.size(), z -> own.get(z).labels()), real.sliceSpacing(image), run),
                    new Stages(
                            List.of(),
                            cut.apply(stages.drafts()),
                            cut.apply(stages.upscaled()),
                            cut.apply(stages.finished())),
                    run));
        }
        return html.toString();
    }

    private static List<TrainingSample> volumeOf(SiteDataset real, int image) {
        List<Integer> slices = real.imagesByVolume().stream()
                .filter(volume -> volume.contains(image))
                .findFirst()
                .orElseThrow();
        return new LazyList<>(slices.size(), z -> real.centredSample(slices.get(z)));
    }

    private static List<TrainingSample> sections(
            List<TrainingSample> slices, List<LabelMap> masks, double sliceSpacing, RunSettings run) {
        return Sections.of(
                slices,
                masks,
                run.image().spacing() > 0 ? sliceSpacing / run.image().spacing() : 1);
    }

    private static String rows(List<TrainingSample> real, Stages synthetic, RunSettings run) {
        List<TrainingSample> drafts = synthetic.drafts();
        List<TrainingSample> upscaled = synthetic.upscaled();
        List<TrainingSample> finished = synthetic.finished();
        var html = new StringBuilder();
        for (int plane = 0; plane < Math.min(real.size(), finished.size()); plane++) {
            html.append("<div class=\"stages\">")
                    .append(Html.figure("real mask", Picture.of(real.get(plane).labels(), run)))
                    .append(figure("real", real.get(plane), run))
                    .append(drafts.isEmpty() ? "" : figure("draft", drafts.get(plane), run))
                    .append(upscaled.equals(drafts) ? "" : figure("upscaled", upscaled.get(plane), run))
                    .append(figure("finished", finished.get(plane), run))
                    .append(Html.figure(
                            "its mask", Picture.of(finished.get(plane).labels(), run)))
                    .append("</div>\n");
        }
        return html.toString();
    }

    private static String figure(String caption, TrainingSample sample, RunSettings run) {
        return Html.figure(caption, Picture.of(sample.image(), run, caption));
    }
}
