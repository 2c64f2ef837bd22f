package org.asyndgan.runs.report;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.PatientScore;

/** A test patient's files, and one U-Net's score on them. Stored scores have no names, so the two meet only here. */
record ScoredPatient(SiteFolder site, List<CaseFiles> cases, PatientScore score) {

    /** A score lists each site's patients in the order of their first test cases. */
    static List<ScoredPatient> allOf(UNetScore score, List<SiteFolder> sites) {
        List<ScoredPatient> patients = new ArrayList<>();
        for (SiteFolder site : sites) {
            Iterator<PatientScore> scores =
                    score.patients().getOrDefault(site.name(), List.of()).iterator();
            site.cases(Split.TEST).stream()
                    .collect(Collectors.groupingBy(CaseFiles::group, LinkedHashMap::new, Collectors.toList()))
                    .values()
                    .forEach(cases -> patients.add(new ScoredPatient(site, cases, scores.next())));
        }
        return patients;
    }

    String name() {
        return cases.getFirst().group();
    }
}
