package org.asyndgan.imaging.scan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.imaging.names.Names;

/** Finds a run's channels in a scan. Each matcher returns their positions among the scan's, or {@link #MISSING}. */
public final class ChannelMatcher {

    public static final int MISSING = -1;

    private ChannelMatcher() {}

    /** Matches names as {@link Names#channelKey} does. The exact spelling wins, and no channel is used twice. */
    public static int[] byName(List<String> own, List<String> wanted) {
        int[] positions = wanted.stream().mapToInt(own::indexOf).toArray();
        List<String> unused = new ArrayList<>(own);
        unused.removeAll(wanted);
        for (int c = 0; c < positions.length; c++) {
            Optional<String> alike = Names.find(wanted.get(c), unused, Names::channelKey);
            if (positions[c] == MISSING && alike.isPresent()) {
                positions[c] = own.indexOf(alike.get());
                unused.remove(alike.get());
            }
        }
        return positions;
    }

    /** Matches unnamed channels. None matches if one is beyond the run's, or if a single one could be any of them. */
    static int[] byNumber(List<Integer> own, int constant, int wanted) {
        if (Collections.max(own) >= wanted || (own.equals(List.of(0)) && constant == 0 && wanted > 1)) {
            return IntStream.range(0, wanted).map(c -> MISSING).toArray();
        }
        return IntStream.range(0, wanted).map(own::indexOf).toArray();
    }

    /** Uses a scan's only channel, whatever its name, as grey or as each of red, green and blue. */
    static int[] asPicture(int wanted) {
        return new int[wanted];
    }
}
