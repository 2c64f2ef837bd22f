package org.asyndgan.imaging.dataset;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;

/**
 * The {@code dataset.json} of an nnU-Net v2 data set. Unknown fields are ignored.
 *
 * @param channelNames channel names by index, from 0
 * @param labels label values by class name; {@code background} is 0
 * @param numTraining number of training cases
 * @param fileEnding the extension of image and label files, such as {@code .png}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record DatasetJson(
        @JsonProperty(value = "channel_names", required = true) Map<Integer, String> channelNames,
        @JsonProperty(value = "labels", required = true) Map<String, Integer> labels,
        @JsonProperty(value = "numTraining", required = true) int numTraining,
        @JsonProperty(value = "file_ending", required = true) String fileEnding) {

    public static final String FILE_NAME = "dataset.json";

    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    public DatasetJson {
        channelNames = Collections.unmodifiableMap(new TreeMap<>(channelNames));
        labels = Collections.unmodifiableMap(new LinkedHashMap<>(labels));
    }

    /** Reads a folder's {@code dataset.json}; empty if it is missing or belongs to another tool. */
    public static Optional<DatasetJson> foundIn(Path folder) {
        Path file = folder.resolve(FILE_NAME);
        try {
            boolean isOurs = Files.isRegularFile(file)
                    && new String(Files.readAllBytes(file), StandardCharsets.UTF_8).contains("\"file_ending\"");
            return isOurs ? Optional.of(in(folder)) : Optional.empty();
        } catch (IOException e) {
            throw new DatasetException(
                    ErrorCode.DATASET_JSON_INVALID, file + " cannot be read: " + FileErrors.reason(e) + ".", e);
        }
    }

    /**
     * Reads a folder's {@code dataset.json}.
     *
     * @throws DatasetException ADG-221 if it is unreadable or not valid for nnU-Net v2
     */
    public static DatasetJson in(Path folder) {
        Path file = folder.resolve(FILE_NAME);
        try {
            return JSON.readValue(Files.readAllBytes(file), DatasetJson.class);
        } catch (JsonProcessingException e) {
            throw new DatasetException(
                    ErrorCode.DATASET_JSON_INVALID,
                    file + " is not an nnU-Net v2 dataset.json: " + e.getOriginalMessage()
                            + ". It needs channel_names, labels (one integer per name), numTraining and file_ending.",
                    e);
        } catch (IOException e) {
            throw new DatasetException(
                    ErrorCode.DATASET_JSON_INVALID, file + " cannot be read: " + FileErrors.reason(e) + ".", e);
        }
    }

    public void writeTo(Path folder) throws IOException {
        Files.write(folder.resolve(FILE_NAME), JSON.writeValueAsBytes(this));
    }
}
