package org.asyndgan.imaging.inspect;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.inspect.MaskFit.Evidence;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;

/** Finds the masks of one site that fit their images far better when they are transposed, flipped or rotated. */
final class TurnedMasks {

    private static final int MIN_PATIENTS = 3;

    /** Evidence that is only likely counts if this fraction of the masks has it for one turn. */
    private static final double MIN_SHARE = 0.25;

    /** This many masks fit as they are even in a site of turned ones, because their anatomy is symmetric. */
    private static final double SYMMETRIC_SHARE = 0.05;

    private final Map<CaseFiles, MaskFit> fits = new LinkedHashMap<>();

    void add(CaseFiles file, MaskFit fit) {
        if (fit.evidence() != Evidence.NO_OUTLINE) {
            fits.put(file, fit);
        }
    }

    /** Returns one warning per turn. They name cases, so they are not for logs. */
    List<Warning> warnings(SiteFolder site) {
        Map<Turn, List<CaseFiles>> byTurn = new LinkedHashMap<>();
        fits.forEach((file, fit) ->
                byTurn.computeIfAbsent(fit.turn(), _ -> new ArrayList<>()).add(file));
        byTurn.remove(Turn.NONE);
        byTurn.values().forEach(files -> {
            if (!isCommon(files)) {
                files.removeIf(file -> fits.get(file).evidence() != Evidence.CERTAIN);
            }
        });
        byTurn.values().removeIf(List::isEmpty);
        long right = fits.values().stream()
                .filter(fit -> fit.turn().equals(Turn.NONE) && fit.evidence() != Evidence.WEAK)
                .count();
        List<Warning> warnings = new ArrayList<>();
        byTurn.forEach((turn, files) -> warnings.add(warning(
                site, turn, files, byTurn.size() == 1 && right <= SYMMETRIC_SHARE * files.size() && isCommon(files))));
        return warnings;
    }

    private boolean isCommon(List<CaseFiles> files) {
        return files.size() >= MIN_SHARE * fits.size()
                && files.stream().map(CaseFiles::group).distinct().count() >= MIN_PATIENTS;
    }

    /** If the whole site seems affected, the advice includes the masks whose images show too little to tell. */
    private Warning warning(SiteFolder site, Turn turn, List<CaseFiles> files, boolean isWholeSite) {
        Stream<String> labels = isWholeSite
                ? site.cases().stream()
                        .map(file -> quoted(file.label().getParent()) + "/*")
                        .distinct()
                : files.stream().map(file -> quoted(file.label()));
        return new Warning(
                WarningCode.TURNED_MASKS,
                "Site " + site.name() + ": " + files.size() + " of " + fits.size()
                        + " masks fit their images far better when they are " + turn.description() + " ("
                        + Listing.some(files.stream().map(CaseFiles::name).toList())
                        + "), so they seem to be saved with wrong axes. Check the contact sheet of inspect. To turn the"
                        + " labels and not the images, save the script under \"Turned masks\" in docs/data.md as turn.py, and run"
                        + " `python turn.py " + turn + " " + labels.collect(Collectors.joining(" ")) + "`.");
    }

    private static String quoted(Path path) {
        String text = path.toString();
        return text.matches("[\\w./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
