package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.Steering;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runs.plan.RunFolder;

/** Trains the U-Nets of the centre and of each site for a finished run, and lets them steer its cases. They are kept in the run's folder. */
final class SteeredOrders implements AutoCloseable {

    /** About as many drafts as the centre's U-Net sees in four epochs. */
    private static final int MAX_CENTRE_SLICES = 1500;

    private final RunFolder folder;
    private final Function<SiteId, SharedMasks> masks;
    private final Map<SiteId, DraftUNet> sites = new HashMap<>();
    private final DraftUNet centre;

    /** @param plain the unsteered cases of the data set */
    SteeredOrders(
            RunFolder folder,
            Function<SiteId, SharedMasks> masks,
            CaseRenderer renderer,
            List<CaseRenderer.Order> plain) {
        this.folder = folder;
        this.masks = masks;
        this.centre = DraftUNet.of(folder, "centre-of-" + plain.size() + "-cases", () -> drafts(renderer, plain));
    }

    /** Samples some of the cases with other noise than the data set's, and keeps the estimates of the last noise level. */
    private List<TrainingSample> drafts(CaseRenderer renderer, List<CaseRenderer.Order> plain) {
        double depth =
                plain.stream().mapToInt(order -> order.mask().depth()).average().orElseThrow();
        List<List<TrainingSample>> drafts = new ArrayList<>();
        List<CaseRenderer.Order> orders = new ArrayList<>();
        for (CaseRenderer.Order order : EvenlySpaced.of(plain, (int) Math.ceil(MAX_CENTRE_SLICES / depth))) {
            // Each case has its own list, so that the order of the drafts does not depend on the threads.
            drafts.add(new ArrayList<>());
            Steering recording = recording(renderer.schedule().sigmas().getLast(), drafts.getLast());
            orders.add(new CaseRenderer.Order(
                    order.mask(), order.style(), order.seed().at("centre"), recording));
        }
        renderer.renderAll(orders, CaseRenderer.Stages::drafts, (_, _) -> true);
        return drafts.stream().flatMap(List::stream).toList();
    }

    private Steering recording(float sigma, List<TrainingSample> drafts) {
        return (draft, batch) -> {
            FloatTensor denoised = draft.denoise(batch);
            if (batch.sigmas()[0] == sigma) {
                List<LabelMap> labels =
                        GradientSteering.labelsOf(batch.masks(), folder.run().classLayout());
                IntStream.range(0, batch.size())
                        .forEach(row ->
                                drafts.add(new TrainingSample(denoised.row(row).clipped(), labels.get(row))));
            }
            return denoised;
        };
    }

    /** Returns the same cases, of which a share is steered. */
    List<CaseRenderer.Order> steered(List<CaseRenderer.Order> plain, SteeringSettings settings) {
        return plain.stream()
                .map(order -> {
                    SplittableRandom random = order.seed().at("steering").random();
                    if (random.nextDouble() >= settings.share()) {
                        return order;
                    }
                    DraftUNet site = sites.computeIfAbsent(order.style().site(), this::uNetOf);
                    var steering = new GradientSteering(settings, folder.run().classLayout(), centre, site, random);
                    return new CaseRenderer.Order(order.mask(), order.style(), order.seed(), steering);
                })
                .toList();
    }

    private DraftUNet uNetOf(SiteId site) {
        return DraftUNet.of(folder, "site-" + site, () -> {
            SharedMasks own = masks.apply(site);
            return own.ids().stream()
                    .map(own::draftSample)
                    .map(sample -> new TrainingSample(
                            sample.image(), folder.run().classLayout().toLabels(sample.labels())))
                    .toList();
        });
    }

    @Override
    public void close() {
        centre.close();
        sites.values().forEach(DraftUNet::close);
    }
}
