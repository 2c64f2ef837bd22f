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
        if (failure instanceof NoSuchFileException) {
            return "No such file or folder";
        } else if (failure instanceof AccessDeniedException) {
            return "Permission denied";
        } else if (failure instanceof FileAlreadyExistsException) {
            return "It already exists and is not a folder";
        } else if (failure instanceof NotDirectoryException) {
            return "Not a directory";
        } else if (failure instanceof DirectoryNotEmptyException) {
            return "The folder is not empty";
        } else if (failure instanceof FileSystemException fileSystem && fileSystem.getReason() != null) {
            return fileSystem.getReason();
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }
}
