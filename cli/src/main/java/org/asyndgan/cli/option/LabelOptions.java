package org.asyndgan.cli.option;

import java.util.List;
import org.asyndgan.imaging.labels.LabelMapping;
import picocli.CommandLine.Option;

/** The option that maps label values. */
public final class LabelOptions {

    @Option(
            names = "--label-map",
            paramLabel = "RULE",
            split = ",",
            description =
                    "Maps label values, such as 255=1 or 1-65535=1 (a range); SITE:255=1 for one site. What is not annotated: 3=ignore (pixels), gaps=ignore (slices), 2=unlabelled (a class).")
    public List<String> rules = List.of();

    public LabelMapping mapping() {
        return LabelMapping.parse(rules);
    }
}
