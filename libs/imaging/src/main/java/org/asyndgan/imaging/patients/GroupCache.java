package org.asyndgan.imaging.patients;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.access.FileMemo;

/**
 * Remembers the {@link NearDuplicates} of an unchanged list of cases across processes. An entry is named by a hash and holds only
 * positions in that list, so it has nothing of any patient. If the folder cannot be used, the groups are computed each time.
 */
record GroupCache(Path folder, InstantSource clock) {

    /** Must be raised whenever pictures are grouped differently. */
    private static final int METHOD = 1;

    static GroupCache ofUser() {
        return new GroupCache(
                Path.of(System.getProperty("user.home"), ".cache", "asyndgan", "groups"), InstantSource.system());
    }

    /** Returns what {@code grouping} does: the same cases, each in the group of one of them. */
    List<CaseFiles> grouped(List<CaseFiles> cases, UnaryOperator<List<CaseFiles>> grouping) {
        Optional<Path> entry = entryOf(cases);
        return entry.flatMap(file -> read(file, cases)).orElseGet(() -> {
            List<CaseFiles> grouped = grouping.apply(cases);
            entry.ifPresent(file -> write(file, cases, grouped));
            return grouped;
        });
    }

    private Optional<Path> entryOf(List<CaseFiles> cases) {
        var key = new StringBuilder().append(METHOD);
        try {
            for (CaseFiles files : cases) {
                key.append('\n').append(files.group()).append(files.patient().isPresent());
                for (Path file : files.scan().files().values()) {
                    key.append(FileMemo.stamp(file, clock).orElseThrow(IOException::new));
                }
            }
        } catch (IOException e) {
            return Optional.empty();
        }
        return Optional.of(folder.resolve(Sha256.hex(key.toString().getBytes(StandardCharsets.UTF_8))));
    }

    private static Optional<List<CaseFiles>> read(Path file, List<CaseFiles> cases) {
        try {
            List<String> positions = Files.readAllLines(file);
            return Optional.of(IntStream.range(0, cases.size())
                    .mapToObj(i -> cases.get(i)
                            .inGroup(cases.get(Integer.parseInt(positions.get(i)))
                                    .group()))
                    .toList());
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    private static void write(Path file, List<CaseFiles> cases, List<CaseFiles> grouped) {
        Map<String, String> positions = new HashMap<>();
        IntStream.range(0, cases.size()).forEach(i -> positions.put(cases.get(i).group(), Integer.toString(i)));
        try {
            PrivateFiles.write(
                    file,
                    fresh -> Files.write(
                            fresh,
                            grouped.stream()
                                    .map(files -> positions.get(files.group()))
                                    .toList()));
        } catch (IOException e) {
            // The cache only saves time.
        }
    }
}
