package org.asyndgan.cli;

import java.util.List;
import java.util.stream.Collectors;
import org.asyndgan.cli.centre.DatasetCommand;
import org.asyndgan.cli.centre.DeadLettersCommand;
import org.asyndgan.cli.centre.EraseCommand;
import org.asyndgan.cli.centre.ExportCommand;
import org.asyndgan.cli.centre.GeneratorCommand;
import org.asyndgan.cli.centre.PlanCommand;
import org.asyndgan.cli.centre.ProvisionCommand;
import org.asyndgan.cli.centre.RegistryProxyCommand;
import org.asyndgan.cli.centre.ReplayCommand;
import org.asyndgan.cli.centre.SegmentCommand;
import org.asyndgan.cli.hospital.AuditCommand;
import org.asyndgan.cli.hospital.EvaluateCommand;
import org.asyndgan.cli.hospital.RunsCommand;
import org.asyndgan.cli.hospital.SiteCommand;
import org.asyndgan.cli.local.ConvertCommand;
import org.asyndgan.cli.local.DemoCommand;
import org.asyndgan.cli.local.GenerateCommand;
import org.asyndgan.cli.local.InspectCommand;
import org.asyndgan.cli.local.TrainCommand;
import picocli.CommandLine.Command;

/** The commands for one kind of user, as the main help lists them. */
record CommandGroup(String heading, List<Entry> entries) {

    static final List<CommandGroup> ALL = List.of(
            new CommandGroup(
                    "On one machine",
                    List.of(
                            new Entry(DemoCommand.class, "train on sample data in a few minutes"),
                            new Entry(InspectCommand.class, "check a data set, and write a site's profile"),
                            new Entry(TrainCommand.class, "train on your own images"),
                            new Entry(GenerateCommand.class, "make more cases after a run"))),
            new CommandGroup(
                    "At a hospital",
                    List.of(
                            new Entry(SiteCommand.class, "take part in a federation's runs"),
                            new Entry(RunsCommand.class, "approve, decline or pause them"),
                            new Entry(EvaluateCommand.class, "test a synthetic data set on your patients"),
                            new Entry(AuditCommand.class, "measure what a denoiser reveals about your patients"))),
            new CommandGroup(
                    "At the centre",
                    List.of(
                            new Entry(ProvisionCommand.class, "create the keys and kits of a federation"),
                            new Entry(RegistryProxyCommand.class, "protect its schema registry"),
                            new Entry(PlanCommand.class, "write a run file from the sites' profiles"),
                            new Entry(GeneratorCommand.class, "start or resume a run"),
                            new Entry(DatasetCommand.class, "download the synthetic data set"),
                            new Entry(SegmentCommand.class, "train a U-Net with the sites, or predict masks"),
                            new Entry(ReplayCommand.class, "verify a run from its log"),
                            new Entry(DeadLettersCommand.class, "list rejected records"),
                            new Entry(EraseCommand.class, "delete what it holds of a site"))),
            new CommandGroup(
                    "Tools",
                    List.of(
                            new Entry(ConvertCommand.class, "write real cases as an nnU-Net data set"),
                            new Entry(ExportCommand.class, "write weights as safetensors"))));

    String render() {
        return entries.stream()
                .map(entry -> "  %-16s%s%n".formatted(entry.name(), entry.summary()))
                .collect(Collectors.joining("", "%n%s:%n".formatted(heading), ""));
    }

    record Entry(Class<?> type, String summary) {
        String name() {
            return type.getAnnotation(Command.class).name();
        }
    }
}
