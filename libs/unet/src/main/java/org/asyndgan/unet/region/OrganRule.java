package org.asyndgan.unet.region;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.profile.ClassProfile;
import org.asyndgan.imaging.profile.RunProfile;
import org.asyndgan.protocol.RunSettings;

/**
 * Tells organs from lesions and cells by the run's profile of the real masks.
 *
 * <p>An organ that is taken for a lesion only keeps its stray pieces, but the opposite error can lose a second lesion. A
 * class is therefore an organ only if nothing suggests otherwise. Being one piece proves nothing, because most tumours are.
 */
public final class OrganRule {

    private static final Pattern FINDING = Pattern.compile(
            "tumou?r|l(e|ä|ae|é)sion|nodul|node|metasta|cancer|polyp|cyst|stone|plaque|infarct|bleed|ha?emorrh"
                    + "|oma(s|ta)?\\b|cell|nuclei|\\b([gcpi]t ?v[pn]?|mass|mets?|foreground)\\b");

    private OrganRule() {}

    /** Returns the indices of the classes that nearly all patients have, at much the same size and place. */
    public static List<Integer> organsOf(RunSettings run) {
        if (!run.geometry().asksForVolumes()) {
            return List.of();
        }
        RunProfile profile = run.profile();
        return IntStream.range(1, profile.classes().classes())
                .filter(k -> isRegular(run, profile, profile.classes().values().get(k)) && !isCalledALesion(run, k))
                .boxed()
                .toList();
    }

    private static boolean isRegular(RunSettings run, RunProfile profile, int value) {
        ClassProfile usual = profile.usual().get(value);
        if (usual == null || profile.optional().contains(value)) {
            return false;
        }
        double wandering = Math.hypot(usual.x().deviation(), usual.y().deviation())
                * run.image().size()
                * run.image().spacing();
        return usual.variesLittle() && wandering <= usual.size().mean();
    }

    /** Scans that are cropped around a tumour give it a fixed place, so the only class of a run also needs a name. */
    private static boolean isCalledALesion(RunSettings run, int k) {
        String name = String.join(" ", Names.words(run.classTable().name(k)));
        List<Integer> declared = run.generator().organs();
        return FINDING.matcher(name).find()
                || (declared.isEmpty()
                        ? run.classTable().classes() == 2 && name.matches("(label|class|mask|segment|roi)?[ \\d]*")
                        : !declared.contains(run.classTable().values().get(k)));
    }
}
