package org.asyndgan.discriminator.algorithm.privacy;

import java.util.List;

/** One entry of a privacy ledger, stored as one line. */
sealed interface LedgerEntry {

    /** The fields of the line, starting with the entry type. Fields contain no tabs or line breaks. */
    List<String> fields();

    /**
     * The first entry of a ledger.
     *
     * @param unit the unit of privacy, {@code image} or {@code patient}
     */
    record Begun(String unit) implements LedgerEntry {
        @Override
        public List<String> fields() {
            return List.of("ledger", "1", unit);
        }
    }

    /** Records the ledger's inode number, which changes when the file is copied. */
    record Placed(String file) implements LedgerEntry {
        @Override
        public List<String> fields() {
            return List.of("place", file);
        }
    }

    /** Records the id of the secret from which subsequent noise is derived. */
    record Keyed(String id) implements LedgerEntry {
        @Override
        public List<String> fields() {
            return List.of("key", id);
        }
    }

    /**
     * A block of steps that is charged before any of them is taken.
     *
     * @param at timestamp, for information only
     */
    record Reserved(String run, SubsampledGaussian step, long steps, String at) implements LedgerEntry {
        @Override
        public List<String> fields() {
            return List.of(
                    "reserve",
                    run,
                    Double.toString(step.rate()),
                    Double.toString(step.noise()),
                    Long.toString(steps),
                    at);
        }
    }

    /** Records that noise was sampled for the history with this keyed hash. */
    record Drew(String mark) implements LedgerEntry {
        @Override
        public List<String> fields() {
            return List.of("drew", mark);
        }
    }

    /** Refunds the steps of the last reservation that are known to be unused. */
    record Settled(long unused) implements LedgerEntry {
        @Override
        public List<String> fields() {
            return List.of("settled", Long.toString(unused));
        }
    }

    /** Parses an entry; throws {@link IllegalArgumentException} if the fields are invalid. */
    static LedgerEntry of(List<String> fields) {
        String kind = fields.get(0);
        int expected =
                switch (kind) {
                    case "ledger" -> 3;
                    case "reserve" -> 6;
                    default -> 2;
                };
        if (fields.size() != expected) {
            throw new IllegalArgumentException(kind + " has " + fields.size() + " fields instead of " + expected);
        }
        return switch (kind) {
            case "ledger" -> begun(fields);
            case "place" -> new Placed(fields.get(1));
            case "key" -> new Keyed(fields.get(1));
            case "reserve" ->
                new Reserved(
                        fields.get(1),
                        new SubsampledGaussian(Double.parseDouble(fields.get(2)), Double.parseDouble(fields.get(3))),
                        Long.parseLong(fields.get(4)),
                        fields.get(5));
            case "drew" -> new Drew(fields.get(1));
            case "settled" -> new Settled(Long.parseLong(fields.get(1)));
            default -> throw new IllegalArgumentException(kind + " is not a valid entry type");
        };
    }

    private static LedgerEntry begun(List<String> fields) {
        if (!fields.get(1).equals("1")) {
            throw new IllegalArgumentException("format " + fields.get(1) + " requires a later version");
        }
        return new Begun(fields.get(2));
    }
}
