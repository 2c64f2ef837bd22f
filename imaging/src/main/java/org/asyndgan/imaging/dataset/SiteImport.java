package org.asyndgan.imaging.dataset;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.commons.csv.CSVFormat;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;

/** Converts a site's volumes to NIfTI files. Grids, intensities, label values, patients and splits are kept. */
public final class SiteImport {

    private final Optional<String> modality;
    private final StagedFolder target;
    private final Map<Integer, String> channelNames = new TreeMap<>();
    private final List<String> rows = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /**
     * Prepares to write the folder {@code out/site}.
     *
     * @param modality the name or number of the only channel to keep; empty for all
     * @throws IllegalArgumentException if the site name is not valid
     */
    public SiteImport(String site, Optional<String> modality, Path out, boolean overwrite) {

        this.modality = modality;
        this.target = new StagedFolder(out, site, overwrite);
    }

    /**
     * Converts a site folder and returns the lines of a report.
     *
     * @throws DatasetException ADG-634 if it has pictures, or if no case has the chosen channel
     */
    public List<String> take(Path from) {
        SiteFolder site = SiteFolder.open(from);
        if (!site.cases().stream().allMatch(files -> files.scan().isVolume())) {
            throw new DatasetException(
                    ErrorCode.NOTHING_TO_IMPORT,
                    "Folder " + from + " contains pictures, which need no import. Pass it to --data as it is.");
        }
        warnings.addAll(target.write(folder -> write(site, from, folder)));

        List<String> lines = new ArrayList<>();
        lines.add(rows.size() + " of " + site.cases().size() + " cases written to " + target.folder());
        warnings.forEach(warning -> lines.add("Warning: " + warning + "."));
        return lines;
    }

    private void write(SiteFolder site, Path from, Path folder) throws IOException {
        LabelReader labels = LabelReader.of(site);
        for (CaseFiles files : site.cases()) {
            write(LoadedCase.read(site, files, labels, Plane.NONE), folder);
        }
        if (rows.isEmpty()) {
            throw new DatasetException(
                    ErrorCode.NOTHING_TO_IMPORT,
                    "No case in " + from + " has the channel " + modality.orElseThrow() + ": "
                            + warnings.get(warnings.size() - 1) + ". Choose one of those with --modality.");
        }
        new DatasetJson(channelNames, site.description().labels())
                .writeTo(folder, rows.size(), CaseWriter.NIFTI, List.of());
        Files.writeString(folder.resolve(Manifest.FILE_NAME), "file,patient,split\n" + String.join("\n", rows) + "\n");
        Files.writeString(folder.resolve(StagedFolder.OURS), "cases " + rows.size() + "\n");
    }

    private void write(LoadedCase loaded, Path folder) throws IOException {
        CaseFiles files = loaded.file();
        Slices grid = loaded.scan().volume().orElseThrow();
        List<String> names = loaded.scan().channelNames();
        List<Integer> numbers = List.copyOf(files.scan().files().keySet());
        Map<Integer, float[][]> channels = new TreeMap<>();
        for (int i = 0; i < names.size(); i++) {
            int number = numbers.size() > 1 ? numbers.get(i) : numbers.get(0) + i;
            String wanted = modality.orElse(names.get(i));
            if (wanted.equalsIgnoreCase(names.get(i)) || wanted.matches("0*" + number)) {
                int written = modality.isPresent() ? 0 : number;
                channels.put(written, grid.channels().get(i));
                Optional.ofNullable(files.scan().channelNames().get(number))
                        .ifPresent(name -> channelNames.put(written, name));
            }
        }
        if (channels.isEmpty()) {
            warnings.add("Case " + files.name() + " was skipped, because it has only the channels " + names);
            return;
        }
        new CaseWriter(folder, "").volume(files.name(), grid, channels, loaded.label()::at);
        warnings.addAll(grid.remarks());
        rows.add(CSVFormat.RFC4180.format(
                CaseWriter.flat(files.name()),
                files.group(),
                files.split().name().toLowerCase(Locale.ROOT)));
    }
}
