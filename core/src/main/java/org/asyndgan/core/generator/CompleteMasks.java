package org.asyndgan.core.generator;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.core.painting.ClassStatistics;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;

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
        List<SharedCase> cases = hasEnough()
                ? LazyList.filter(shared.get(site), one -> one.incomplete().isEmpty())
                : shared.get(site);
        Seed seed = new Seed(run.seed()).at("completion").at(site.slug());
        return new LazyList<>(cases.size(), i -> completed(cases.get(i), seed.at(i)));
    }

    private boolean hasEnough() {
        return complete >= ClassStatistics.MIN_PATIENTS;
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
                mask = withClasses(mask, all.get(donors[i]).mask(), supplied);
                missing.andNot(supplied);
            }
        }
        return mask;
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
        });
    }
}
