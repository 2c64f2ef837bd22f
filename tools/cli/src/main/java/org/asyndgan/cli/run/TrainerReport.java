package org.asyndgan.cli.run;

import java.util.List;
import java.util.Map;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.report.RunReport;
import org.asyndgan.segmentation.worker.TrainerResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The report of a segmentation trainer that runs on its own. */
public final class TrainerReport {

    private static final Logger LOG = LoggerFactory.getLogger(TrainerReport.class);

    private TrainerReport() {}

    /** Writes the report to the trainer's state folder, or fails with ADG-703. */
    public static void write(TrainerResult result) {
        RealReferences real = RealReferences.of(result.real(), result.run());
        RunFolder folder = new RunFolder(result.state());
        RunReport report = RunReport.of(
                        result.run(), Map.of("data", result.testFolders()), result.start(), List.of(result.score()))
                .withAlarms(result.origin().styleWarnings(result.run()))
                .withAlarms(result.origin().alarms());
        report.writeTo(folder, real.picturesBeside(result.synthetic(), result.run()), "");
        LOG.info("{}", report.verdict());
        LOG.info("Report: {}", folder.report());
    }
}
