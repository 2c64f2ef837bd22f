package org.asyndgan.lab.experiment;

import java.nio.file.Path;
import java.util.List;
import org.asyndgan.base.LazyList;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.segmentation.algorithm.SampleFile;

/** The pictures or volumes of one stage of a run. */
record StageCases(List<Case> cases) {

    List<List<TrainingSample>> volumes() {
        return cases.stream().map(Case::slices).toList();
    }

    List<TrainingSample> samples() {
        return LazyList.concat(volumes());
    }

    /** Writes them to a new folder, exactly as the run's data set was written. That marks even real images as synthetic. */
    void export(Path folder, RunSettings run, GeneratorFile generator) {
        int count = samples().size();
        try (var file = new SampleFile(folder.getParent(), run)) {
            for (Case one : cases) {
                for (int z = 0; z < one.slices().size(); z++) {
                    file.add(SyntheticSample.of(
                            generator.version(),
                            file.gathered(),
                            count,
                            z,
                            one.slices().get(z),
                            one.view(),
                            generator.origin()));
                }
            }
            new SyntheticFolder(folder).write(file, run, List.of());
        }
    }

    /** @param slices at full size, with their padding and without the body class */
    record Case(List<TrainingSample> slices, FieldOfView view) {}
}
