package org.asyndgan.imaging.dicom;

import java.nio.file.Files;
import java.nio.file.Path;

/** Advice for files that are refused: sentences without a full stop, whose commands run as they are in a POSIX shell. */
public final class Conversions {

    private Conversions() {}

    public static String byGdcm(Path file, TransferSyntax syntax) {
        return decompression(file, syntax, "gdcmconv --raw {} {}", "GDCM, the package libgdcm-tools");
    }

    static String byPydicom(Path file, TransferSyntax syntax) {
        return decompression(
                file,
                syntax,
                "python -c 'import sys, pydicom; d = pydicom.dcmread(sys.argv[1]);"
                        + " d.decompress(generate_instance_uid=False); d.save_as(sys.argv[1])' {}",
                "pydicom 3, pylibjpeg and pylibjpeg-openjpeg");
    }

    /** Only files that name the syntax are rewritten, because the tools also change others. */
    private static String decompression(Path file, TransferSyntax syntax, String command, String needs) {
        return "Keep a copy of your data, and decompress the folder in place with `find -L " + quoted(folderOf(file))
                + " -type f -exec grep -qF " + syntax.uid() + " {} \\; -exec " + command + " \\;` (needs " + needs
                + "). A folder further up converts all cases at once";
    }

    /** The command that writes one NIfTI file per scan beside a folder, or beside a single file. */
    public static String toNifti(Path entry) {
        Path absolute = entry.toAbsolutePath().normalize();
        return "`dcm2niix -z y " + (Files.isDirectory(entry) ? "" : "-s y ") + "-f %f-%s -o "
                + quoted(folderOf(absolute)) + " " + quoted(absolute) + "`";
    }

    public static String toPngFrames(Path file) {
        return "Write its frames as PNG files with `dcmj2pnm --write-png --all-frames " + quoted(file.toAbsolutePath())
                + " " + quoted(file.toAbsolutePath()) + "` (needs DCMTK, the package dcmtk), and use those instead";
    }

    private static Path folderOf(Path entry) {
        Path absolute = entry.toAbsolutePath();
        return absolute.getParent() == null ? absolute : absolute.getParent();
    }

    private static String quoted(Path path) {
        return "'" + path.toString().replace("'", "'\\''") + "'";
    }
}
