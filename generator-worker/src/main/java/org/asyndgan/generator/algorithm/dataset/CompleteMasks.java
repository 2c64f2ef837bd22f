package org.asyndgan.generator.algorithm.dataset;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.mask.SharedCase;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.inspect.SiteProfile;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/**
 * Selects or builds the fully labelled masks that a synthetic data set follows.
 *
 * <p>Only fully annotated cases are used if there are enough. Otherwise each case gets the classes that it lacks from cases that
 * have them, at their place in the image.
 */
final class CompleteMasks {

    private final RunSettings run;
    private final Map<SiteId, List<SharedCase>> shared;
    private final List<SharedCase> all;
    private final List<BitSet> incomplete;
    private final long complete;

    CompleteMasks(RunSettings run, Map<SiteId, List<SharedCase>> shared) {
        this.run = run;
        this.shared = shared;
        this.all = LazyList.concat(shared.values());
        this.incomplete = all.stream().map(SharedCase::incomplete).toList();
        this.complete = incomplete.stream().filter(BitSet::isEmpty).count();
    }

    /** Returns a view of a site's masks, which may be empty. */
    List<CaseMask> of(SiteId site) {
        List<SharedCase> cases = complete < all.size() && hasEnough()
                ? LazyList.filter(shared.get(site), one -> one.incomplete().isEmpty())
                : shared.get(site);
        Seed seed = new Seed(run.seed()).at("completion").at(site.slug());
        return new LazyList<>(cases.size(), i -> completed(cases.get(i), seed.at(i)));
    }

    private boolean hasEnough() {
        return complete
                >= (long) SiteProfile.MIN_PATIENTS
                        * (run.asksForVolumes() ? 1 : run.image().views());
    }

    /** Says what follows from partial labels, if there are any. */
    Optional<String> warning() {
        if (complete == all.size()) {
            return Optional.empty();
        }
        return Optional.of(
                "Warning: " + complete + " of " + all.size() + " shared cases are fully annotated, so "
                        + (hasEnough()
                                ? "all masks of the data set follow these."
                                : "masks combine the structures of different patients, or show them only in part. Look at them before you use the data set."));
    }

    private CaseMask completed(SharedCase one, Seed seed) {
        CaseMask mask = one.mask();
        BitSet missing = (BitSet) one.incomplete().clone();
        int[] donors = missing.isEmpty() ? new int[0] : seed.permutation(all.size());
        for (int i = 0; i < donors.length && !missing.isEmpty(); i++) {
            BitSet supplied = (BitSet) missing.clone();
            supplied.andNot(incomplete.get(donors[i]));
            if (!supplied.isEmpty()) {
                CaseMask donor = all.get(donors[i]).mask();
                supplied.or(enclosing(donor, supplied));
                mask = withClasses(mask, donor, supplied);
                missing.andNot(supplied);
            }
        }
        return mask;
    }

    /** The labels that surround most of one of these classes. A tumour can only be taken together with its organ. */
    private BitSet enclosing(CaseMask donor, BitSet classes) {
        long[][] contacts = new long[run.classes()][run.classes()];
        for (int z = 0; z < donor.depth(); z++) {
            LabelMap slice = donor.slice(z);
            for (int p = 1; p < slice.size(); p++) {
                if (slice.at(p) != slice.at(p - 1)) {
                    contacts[slice.at(p)][slice.at(p - 1)]++;
                    contacts[slice.at(p - 1)][slice.at(p)]++;
                }
            }
        }
        BitSet enclosing = new BitSet();
        classes.stream().forEach(k -> IntStream.range(run.classLayout().firstLabelled(), run.classes())
                .filter(other ->
                        2 * contacts[k][other] > Arrays.stream(contacts[k]).sum())
                .forEach(enclosing::set));
        return enclosing;
    }

    /** Replaces some classes by the donor's, wherever the mask has no other label. */
    private CaseMask withClasses(CaseMask mask, CaseMask donor, BitSet classes) {
        int tissue = run.image().body() && mask.contains(BodyMask.BODY) ? BodyMask.BODY : 0;
        return CaseMask.generate(mask.depth(), z -> {
                    LabelMap own = mask.slice(z).mapped(k -> classes.get(k) ? tissue : k);
                    LabelMap other = donor.slice((int) ((z + 0.5) * donor.depth() / mask.depth()));
                    return LabelMap.generate(
                            own.height(),
                            own.width(),
                            own.classes(),
                            p -> own.at(p) == tissue && classes.get(other.at(p)) ? other.at(p) : own.at(p));
                })
                .within(mask.fieldOfView());
    }
}
