package org.asyndgan.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** Describes I/O failures for error messages. */
public final class FileErrors {

    private FileErrors() {}

    /** Returns the innermost I/O failure's reason without the path, such as {@code No space left on device}. */
    public static String reason(Throwable failure) {
        Throwable cause = failure.getCause();
        if (cause instanceof IOException || cause instanceof UncheckedIOException) {
            return reason(cause);
        }
        return switch (failure) {
            case NoSuchFileException _ -> "No such file or folder";
            case AccessDeniedException _ -> "Permission denied";
            case FileAlreadyExistsException _ -> "It already exists and is not a folder";
            case NotDirectoryException _ -> "Not a directory";
            case DirectoryNotEmptyException _ -> "The folder is not empty";
            case FileSystemException fileSystem when fileSystem.getReason() != null -> fileSystem.getReason();
            default -> failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
        };
    }
}
