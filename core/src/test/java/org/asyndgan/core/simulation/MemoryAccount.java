package org.asyndgan.core.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.asyndgan.core.privacy.SecretCoins;
import org.asyndgan.core.site.PrivacyAccount;
import org.asyndgan.core.site.PrivateTraining;
import org.asyndgan.core.site.TrainingHistory;

/** An account that survives its site, with coins that are no secret. */
public final class MemoryAccount implements PrivacyAccount {

    private final Set<TrainingHistory> charged = new HashSet<>();
    private final PrivateTraining training;
    private final long most;

    /** Of a site that draws two of its images a step, with noise 1. */
    public MemoryAccount(int images, long most) {
        this(
                new PrivateTraining(
                        "image", IntStream.range(0, images).mapToObj(List::of).toList(), 2, 1, 1, 1e-5),
                most);
    }

    /** @param most steps that it pays for */
    public MemoryAccount(PrivateTraining training, long most) {
        this.training = training;
        this.most = most;
    }

    /** Steps paid for. */
    public int steps() {
        return charged.size();
    }

    @Override
    public PrivateTraining training() {
        return training;
    }

    @Override
    public SecretCoins coins() {
        return new SecretCoins(new byte[16]);
    }

    @Override
    public boolean charge(TrainingHistory history) {
        return charged.contains(history) || (charged.size() < most && charged.add(history));
    }

    @Override
    public void requirePaid(TrainingHistory history, long steps) {
        if (!charged.contains(history) || charged.size() < steps) {
            throw new AssertionError("A step is repeated that was never paid for");
        }
    }

    @Override
    public double spent() {
        return Math.min(1, (double) charged.size() / most);
    }
}
