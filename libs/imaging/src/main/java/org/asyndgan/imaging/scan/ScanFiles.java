package org.asyndgan.imaging.scan;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.PrivateNames;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.volume.DicomPicture;
import org.asyndgan.imaging.volume.FileFormats;
import org.asyndgan.imaging.volume.VolumeFiles;

/**
 * The image files of one case.
 *
 * @param name the base name, without nnU-Net's channel suffix
 * @param files one or more files or DICOM folders by channel number; a file with several channels has the first number
 * @param channelNames names by channel number, from {@code dataset.json}; empty if there are none
 * @param isVolume false for a picture, such as a PNG or a DICOM radiograph or ultrasound frame
 */
public record ScanFiles(
        String name, SortedMap<Integer, Path> files, Map<Integer, String> channelNames, boolean isVolume) {

    private static final Pattern CHANNEL = Pattern.compile("(.+)_(000[0-9])");

    public ScanFiles {
        PrivateNames.add(name);
        files.values().forEach(file -> PrivateNames.add(String.valueOf(file.getFileName())));
    }

    /** Finds out whether the case is a volume, which for DICOM takes reading a file. */
    public ScanFiles(String name, SortedMap<Integer, Path> files, Map<Integer, String> channelNames) {
        this(name, files, channelNames, !isPicture(files.get(files.firstKey())));
    }

    private static boolean isPicture(Path entry) {
        return FileFormats.hasPictureExtension(entry) || DicomPicture.isOne(entry);
    }

    /** The name of a picture or volume without its extension; empty for anything else. */
    public static Optional<String> baseName(Path entry) {
        String name = Listing.name(entry);
        if (FileFormats.isPicture(entry)) {
            return Optional.of(name.substring(0, name.lastIndexOf('.')));
        }
        return name.startsWith(".") || !Files.exists(entry) ? Optional.empty() : VolumeFiles.baseName(entry);
    }

    /**
     * Groups files into cases, sorted by name.
     *
     * @param entries files for which {@link #baseName} is present
     * @param isCase whether {@code NAME_0000} and so on are the channels of a case with this name
     * @throws DatasetException ADG-213 if two files are the same channel of one case
     */
    public static SortedMap<String, ScanFiles> group(
            List<Path> entries, Predicate<String> isCase, Map<Integer, String> channelNames) {
        return group(entries, entry -> baseName(entry).orElseThrow(), isCase, channelNames);
    }

    /** Groups entries whose base names are given by a function. */
    public static SortedMap<String, ScanFiles> group(
            List<Path> entries,
            Function<Path, String> baseName,
            Predicate<String> isCase,
            Map<Integer, String> channelNames) {
        Map<String, SortedMap<Integer, Path>> byName = new TreeMap<>();
        for (Path entry : entries) {
            String base = baseName.apply(entry);
            Matcher channel = CHANNEL.matcher(base);
            boolean isChannel = channel.matches() && isCase.test(channel.group(1));
            Path duplicate = byName.computeIfAbsent(isChannel ? channel.group(1) : base, name -> new TreeMap<>())
                    .put(isChannel ? Integer.parseInt(channel.group(2)) : 0, entry);
            if (duplicate != null) {
                throw duplicate(duplicate, entry);
            }
        }
        SortedMap<String, ScanFiles> cases = new TreeMap<>();
        byName.forEach((name, files) -> cases.put(name, new ScanFiles(name, files, channelNames)));
        return cases;
    }

    public static DatasetException duplicate(Path one, Path other) {
        return new DatasetException(
                ErrorCode.DUPLICATE_CASE,
                "Files " + one + " and " + other.getFileName()
                        + " have the same base name, by which images and labels are paired. Rename one of them.");
    }

    /** The valid and unique name of a channel; a numbered name if {@code dataset.json} has none. */
    public String channelName(int number) {
        String name = channelNames.getOrDefault(number, Integer.toString(number));
        // nnU-Net allows a name twice, such as CT for two phases.
        boolean isRepeated = channelNames.entrySet().stream()
                .anyMatch(other -> other.getKey() < number
                        && Names.channelKey(other.getValue()).equals(Names.channelKey(name)));
        return Modality.nameOf(isRepeated ? name + "_" + number : name);
    }

    /** The valid names of all channels that {@code dataset.json} lists, in order. */
    public List<String> declaredChannels() {
        return channelNames.keySet().stream().sorted().map(this::channelName).toList();
    }

    /** The file of the first channel. */
    public Path first() {
        return files.get(files.firstKey());
    }
}
