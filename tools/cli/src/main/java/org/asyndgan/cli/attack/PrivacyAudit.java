package org.asyndgan.cli.attack;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.TrainedDenoiser;
import org.asyndgan.discriminator.algorithm.gradient.DiscriminatorInput;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.loss.AdversarialLoss;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.evaluation.Html;
import org.asyndgan.segmentation.evaluation.LineChart;
import org.asyndgan.segmentation.evaluation.LineChart.Curve;
import org.asyndgan.segmentation.evaluation.TextTable;

/**
 * The results of all attacks on one site of a finished run.
 *
 * @param membership attacks that distinguish training images from held-out ones
 * @param other attacks that match images and masks
 * @param reconstructions attacks that reconstruct images
 * @param fromDenoiser attacks that reconstruct images from the denoiser; empty if the site has answered from none
 * @param pictures an HTML table of the real images and their reconstructions
 */
public record PrivacyAudit(
        String site,
        List<Attack> membership,
        List<Hits> other,
        List<Reconstruction> reconstructions,
        List<DenoiserReconstruction> fromDenoiser,
        @JsonIgnore String pictures) {

    /** The title of the attacks on masks. */
    public static final String MASKS = "Membership of patients, from the masks of the synthetic data set";

    /** Shown in place of the attacks on a denoiser. */
    public static final String NO_DENOISER =
            "The site's state has no denoiser that it may answer from, so none was attacked.";

    private static final String DENOISER = "Whole slices, reconstructed from their masks with the denoiser's answers."
            + " Without memorisation, the difference of the correlations is 0 and the ratio of the errors is 1.";

    /**
     * Attacks a site.
     *
     * @param site a site with at least 4 training cases and 2 held-out ones
     * @param generator the generator, with the weights that generated the synthetic data set
     * @param style the generator's style of this site
     * @param images number of training images to reconstruct; 0 for none
     * @param loader loads the site's images for a run that an attacker opens
     * @param progress receives the name of each reconstruction attack before it starts
     */
    public static PrivacyAudit of(
            AuditedSite site,
            CaseRenderer generator,
            Style style,
            int images,
            Function<RunSettings, SiteDataset> loader,
            Consumer<String> progress) {
        SyntheticDatasetAttack synthetic = new SyntheticDatasetAttack(site, generator, style);
        CuriousGenerator curious = new CuriousGenerator(site);
        List<Attack> membership = new ArrayList<>(List.of(synthetic.byDistance()));
        synthetic.byDensity().ifPresent(membership::add);
        membership.add(byDiscriminator(site));
        membership.addAll(curious.membership());
        membership.add(bySharedMasks(site));
        List<Hits> other = List.of(curious.matching(), curious.pixels());
        var attacks = new ReconstructionAttacks(site, synthetic::generate, images);
        List<Reconstruction> reconstructions = images > 0 ? attacks.run(loader, progress) : List.of();
        return new PrivacyAudit(
                site.dataset().site(),
                membership,
                other,
                reconstructions,
                List.of(),
                attacks.pictures(reconstructions));
    }

    /** Adds the {@link DenoiserAttacks} on the denoiser from which the site has answered. */
    public PrivacyAudit withDenoiser(AuditedSite audited, DenoiserPlan plan, TrainedDenoiser trained) {
        DenoiserAttacks attacks = DenoiserAttacks.of(plan, trained, audited.heldOutDrafts());
        List<Attack> all = new ArrayList<>(membership);
        all.addAll(attacks.membership());
        return new PrivacyAudit(site, all, other, reconstructions, attacks.reconstructions(), pictures);
    }

    /** Scores images with the discriminator itself, which never leaves a site (LOGAN, Hayes et al. 2019). */
    static Attack byDiscriminator(AuditedSite site) {
        RunSettings run = site.run();
        // Cross-entropy's sigmoid does not clip, so large logits keep their order for any training loss.
        DiscriminatorLoss loss = run.discriminatorNetwork()
                .loss(AdversarialLoss.CROSS_ENTROPY, site.masks().pixels());
        return Attack.of("discriminator", site.members(), site.heldOut(), sample -> {
            DiscriminatorInput input = DiscriminatorInput.of(run, List.of(sample));
            return loss.realness(site.trained().forward(input.tensors()), input.masks());
        });
    }

    /** Scores a candidate's mask by its Dice with the closest mask that the centre has received. */
    private static Attack bySharedMasks(AuditedSite site) {
        List<TrainingSample> shared = site.members();
        return Attack.of("masks", shared, site.heldOut(), candidate -> shared.stream()
                .mapToDouble(sample -> sample.labels().dice(candidate.labels()))
                .max()
                .orElseThrow());
    }

    /** Renders the audits of a run's sites and the {@link MaskMembership} of its data set as one HTML page. */
    public static String page(String run, List<PrivacyAudit> sites, List<Attack> onMasks) {
        List<String> elements = new ArrayList<>();
        elements.add(
                Html.note("These attacks try to distinguish training images (members) from held-out images. An area"
                        + " under the curve (AUC) of 0.5 is chance level and 1 is a perfect attack. Ranges"
                        + " are 95 % confidence intervals. The control compares members with other members;"
                        + " an attack that does no better has found nothing. A failed attack does not prove"
                        + " privacy."));
        elements.add(Html.heading(MASKS) + table(onMasks).html());
        for (PrivacyAudit audit : sites) {
            List<Curve> curves =
                    audit.membership.stream().map(PrivacyAudit::curve).toList();
            String chart = LineChart.figure("True positive rate", "false positive rate", curves);
            elements.add(Html.heading(audit.site) + audit.membershipTable().html());
            elements.add(Html.grid(List.of(chart, Hits.table(audit.other).html())));
            elements.add(
                    audit.fromDenoiser.isEmpty()
                            ? Html.note(NO_DENOISER)
                            : Html.note(DENOISER)
                                    + DenoiserReconstruction.table(audit.fromDenoiser)
                                            .html());
            if (!audit.reconstructions.isEmpty()) {
                elements.add(Html.note(
                        "Correlation of reconstruction and real image, beyond what the mask shows. An attack has"
                                + " found something if it does better on training images than on held-out ones. The pictures show real"
                                + " patients: keep this page at the site."));
                elements.add(audit.reconstructionTable().html() + audit.pictures);
            }
        }
        return Html.page("Privacy audit of run " + run, elements);
    }

    private static Curve curve(Attack attack) {
        return new Curve(
                attack.name(),
                attack.curve().stream().map(Roc.Point::falsePositives).toList(),
                attack.curve().stream().map(Roc.Point::truePositives).toList());
    }

    public TextTable membershipTable() {
        return table(membership);
    }

    public static TextTable table(List<Attack> attacks) {
        List<List<String>> rows = attacks.stream()
                .map(attack -> List.of(
                        attack.name(),
                        text(attack.auc()),
                        text(attack.truePositivesAt1Percent()),
                        text(attack.controlAuc()),
                        attack.members() + ", " + attack.others()))
                .toList();
        return new TextTable(List.of("attack", "AUC", "TPR at 1 % FPR", "control AUC", "members, non-members"), rows);
    }

    private static String text(Roc.Estimate estimate) {
        return String.format(Locale.ROOT, "%.3f (%.3f to %.3f)", estimate.value(), estimate.low(), estimate.high());
    }

    public TextTable reconstructionTable() {
        return new TextTable(
                Reconstruction.COLUMNS,
                reconstructions.stream().map(Reconstruction::row).toList());
    }
}
