package org.asyndgan.core.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.asyndgan.core.privacy.KeyedRandom;
import org.asyndgan.core.site.DpSgdSettings;
import org.asyndgan.core.site.InputHashChain;
import org.asyndgan.core.site.PrivacyAccount;

/** An in-memory account that survives a crash of its site, with a fixed random key. */
public final class MemoryAccount implements PrivacyAccount {

    private final Set<InputHashChain> charged = new HashSet<>();
    private final DpSgdSettings training;
    private final long max;

    /** The account of a site that samples two images per step, with noise 1. */
    public MemoryAccount(int images, long max) {
        this(
                new DpSgdSettings(
                        "image", IntStream.range(0, images).mapToObj(List::of).toList(), 2, 1, 1, 1e-5),
                max);
    }

    /** Creates an account that pays for at most {@code max} steps. */
    public MemoryAccount(DpSgdSettings training, long max) {
        this.training = training;
        this.max = max;
    }

    /** Steps paid for. */
    public int steps() {
        return charged.size();
    }

    @Override
    public DpSgdSettings training() {
        return training;
    }

    @Override
    public KeyedRandom keyedRandom() {
        return new KeyedRandom(new byte[16]);
    }

    @Override
    public boolean charge(InputHashChain history) {
        return charged.contains(history) || (charged.size() < max && charged.add(history));
    }

    @Override
    public void requirePaid(InputHashChain history, long steps) {
        if (!charged.contains(history) || charged.size() < steps) {
            throw new AssertionError("A step is repeated that was never paid for");
        }
    }

    @Override
    public double spent() {
        return Math.min(1, (double) charged.size() / max);
    }
}
