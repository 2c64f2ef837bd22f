package org.asyndgan.cli.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.dataset.SyntheticFolder;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.segmentation.worker.TrainerResult;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The report of a segmentation trainer that runs on its own. */
public final class TrainerReport {

    private static final Logger LOG = LoggerFactory.getLogger(TrainerReport.class);

    private TrainerReport() {}

    /** Writes the data set beside the trainer's network, and at the end the report if there is a score. Fails with ADG-703 or 712. */
    public static void write(TrainerResult result) {
        SyntheticFolder dataset = SyntheticFolder.of(result.state());
        dataset.write(result.synthetic(), result.run(), result.scores());
        dataset.addResults(
                result.synthetic(),
                result.run(),
                result.scores(),
                result.rounds().validation(),
                Optional.empty());
        if (!result.isComplete()) {
            LOG.info("The data set is in {}. The rounds at the sites go on.", dataset.path());
            return;
        }
        SampleOrigin origin = result.synthetic().first().origin();
        List<String> alarms = LazyList.concat(List.of(origin.alarms(), origin.styleWarnings(result.run())));
        if (result.scores().isEmpty()) {
            alarms.forEach(alarm -> LOG.warn("{}", alarm));
        } else {
            report(result, alarms);
        }
        LOG.info(
                "The data set is in {}. To use the model: asyndgan segment --predict DIR --weights {} --out masks",
                dataset.path(),
                result.state());
    }

    private static void report(TrainerResult result, List<String> alarms) {

        RunFolder folder = new RunFolder(result.state());
        RunReport report = RunReport.of(
                        result.run(), Map.of("data", result.testFolders()), result.start(), result.scores())
                .with(result.rounds())
                .withAlarms(alarms);
        report.writeTo(
                folder,
                report.predictions(result.state(), result.run(), result.tested()),
                TypicalImages.html(
                        LazyList.concat(result.real().values()),
                        result.synthetic().samples(),
                        result.run()),
                "");
        LOG.info("{}", report.verdict());
        LOG.info("Report: {}", folder.report());
    }
}
