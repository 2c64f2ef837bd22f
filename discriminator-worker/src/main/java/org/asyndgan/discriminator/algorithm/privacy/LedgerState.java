package org.asyndgan.discriminator.algorithm.privacy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.base.CodedException;

/**
 * The totals of a ledger's entries.
 *
 * <p>Every step that was reserved and not refunded is charged. This includes reserved steps without an entry after a
 * crash, because they may have been taken.
 */
public final class LedgerState {

    private final Map<Line, Long> charged = new LinkedHashMap<>();
    private final Set<String> marks = new HashSet<>();
    private Line last;
    private String unit = "";
    private String place = "";
    private String key = "";
    private long unnamed;
    private Optional<RenyiBudget> composed = Optional.empty();

    LedgerState() {}

    public static boolean isIn(Path folder) {
        return LedgerFile.isIn(folder);
    }

    /**
     * Reads a folder's ledger, which another process may be writing to.
     *
     * @throws CodedException ADG-422 if the ledger is missing or was modified
     */
    public static LedgerState read(Path folder) {
        LedgerState state = new LedgerState();
        LedgerFile.read(folder).forEach(state::add);
        return state;
    }

    /** Like {@link #read}, but returns an empty state if the folder has no ledger. */
    public static LedgerState readOrEmpty(Path folder) {
        return isIn(folder) ? read(folder) : new LedgerState();
    }

    void add(LedgerEntry entry) {
        if (entry instanceof LedgerEntry.Begun begun) {
            unit = begun.unit();
        } else if (entry instanceof LedgerEntry.Placed placed) {
            place = placed.file();
        } else if (entry instanceof LedgerEntry.Keyed keyed) {
            key = keyed.id();
        } else if (entry instanceof LedgerEntry.Reserved reserved) {
            last = new Line(reserved.run(), reserved.step());
            charged.merge(last, reserved.steps(), Long::sum);
            composed = Optional.empty();
            unnamed += reserved.steps();
        } else if (entry instanceof LedgerEntry.Drew drew) {
            marks.add(drew.mark());
            unnamed--;
        } else if (entry instanceof LedgerEntry.Settled settled) {
            charged.merge(last, -settled.unused(), Long::sum);
            composed = Optional.empty();
            unnamed -= settled.unused();
        }
    }

    /** Returns the unit of privacy: {@code image} or {@code patient}. */
    public String unit() {
        return unit;
    }

    /** The charges of each run, in the order in which the runs started. */
    public List<Charge> charges() {
        List<Charge> list = new ArrayList<>();
        charged.forEach((line, steps) -> list.add(new Charge(line.run(), line.step(), steps)));
        return list;
    }

    /** Number of steps charged to a run. */
    long stepsOf(String run) {
        return charges().stream()
                .filter(charge -> charge.run().equals(run))
                .mapToLong(Charge::steps)
                .sum();
    }

    /** Returns the number of reserved steps that were neither recorded individually nor refunded. */
    public long unnamed() {
        return unnamed;
    }

    /** The total ε spent, by Rényi accounting. */
    public double epsilon(double delta) {
        return budget().epsilon(delta).value();
    }

    /** The total ε if {@code more} further steps were charged. */
    double epsilonAfter(SubsampledGaussian step, long more, double delta) {
        return budget().plus(step, more).epsilon(delta).value();
    }

    /** The composition of all charges, cached until they change. */
    public RenyiBudget budget() {
        composed = composed.or(() -> Optional.of(compose()));
        return composed.orElseThrow();
    }

    private RenyiBudget compose() {
        Map<SubsampledGaussian, Long> kinds = new LinkedHashMap<>();
        charged.forEach((line, steps) -> kinds.merge(line.step(), steps, Long::sum));
        RenyiBudget budget = RenyiBudget.NONE;
        for (Map.Entry<SubsampledGaussian, Long> kind : kinds.entrySet()) {
            budget = budget.plus(kind.getKey(), kind.getValue());
        }
        return budget;
    }

    boolean names(String mark) {
        return marks.contains(mark);
    }

    Optional<String> place() {
        return place.isEmpty() ? Optional.empty() : Optional.of(place);
    }

    String key() {
        return key;
    }

    /** A number of steps with identical parameters, charged to one run. */
    public record Charge(String run, SubsampledGaussian step, long steps) {}

    private record Line(String run, SubsampledGaussian step) {}
}
