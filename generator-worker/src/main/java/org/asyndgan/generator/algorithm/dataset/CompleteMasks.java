package org.asyndgan.generator.algorithm.dataset;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.mask.SharedCase;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/** Gives partly annotated cases the classes that they lack, from cases that have them and at their place in the image. */
final class CompleteMasks {

    private final RunSettings run;
    private final List<SharedCase> all;
    private final List<BitSet> incomplete;
    private final BitSet lent;

    /** Only the {@code lent} classes are taken from the {@code donors}. The others stay as they were annotated. */
    CompleteMasks(RunSettings run, List<SharedCase> donors, BitSet lent) {
        this.run = run;
        this.all = donors;
        this.incomplete = all.stream().map(SharedCase::incomplete).toList();
        this.lent = lent;
    }

    /** Returns a view of a site's completed cases. */
    List<CaseMask> of(SiteId site, List<SharedCase> cases) {
        Seed seed = new Seed(run.seed()).at("completion").at(site.slug());
        return new LazyList<>(cases.size(), i -> completed(cases.get(i), seed.at(i)));
    }

    private CaseMask completed(SharedCase one, Seed seed) {
        CaseMask mask = one.mask();
        BitSet missing = (BitSet) one.incomplete().clone();
        missing.and(lent);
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
        classes.stream()
                .forEach(k -> IntStream.range(run.classLayout().firstLabelled(), run.classes())
                        .filter(other -> 2 * contacts[k][other]
                                > Arrays.stream(contacts[k]).sum())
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
