package org.asyndgan.discriminator.approval;

import java.util.Map;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.stage.Commitment;
import org.asyndgan.discriminator.stage.Obstacle;
import org.asyndgan.discriminator.stage.OtherWork;
import org.asyndgan.discriminator.stage.Pause;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.discriminator.stage.SiteStage.Answering;
import org.asyndgan.discriminator.stage.SiteStage.Awaiting;
import org.asyndgan.discriminator.stage.SiteStage.Blocked;
import org.asyndgan.discriminator.stage.SiteStage.Closed;
import org.asyndgan.discriminator.stage.SiteStage.Declined;
import org.asyndgan.discriminator.stage.SiteStage.Denoising;
import org.asyndgan.discriminator.stage.SiteStage.Failed;
import org.asyndgan.discriminator.stage.SiteStage.Paused;
import org.asyndgan.discriminator.stage.SiteStage.Queued;
import org.asyndgan.discriminator.stage.SiteStage.Rounds;
import org.asyndgan.discriminator.stage.SiteStage.Starting;

/** Converts between a {@link SiteStage} and the details of its {@link AuditEntry}. The names are part of the stored format. */
final class StageCodec {

    static final String CAUSE = "cause";

    private static final String STAGE = "stage";
    private static final String COMMITMENT = "commitment";
    private static final String REASON = "reason";

    private StageCodec() {}

    static Map<String, String> encode(SiteStage stage) {
        return switch (stage) {
            case Blocked(Obstacle(var kind, var reason), var commitment) ->
                Map.of(STAGE, "BLOCKED", CAUSE, kind.name(), REASON, reason, COMMITMENT, commitment.name());
            case Paused(var pause) -> Map.of(STAGE, "PAUSED", CAUSE, pause.name());
            case Queued(var work, var commitment) ->
                Map.of(STAGE, "QUEUED", CAUSE, work.name(), COMMITMENT, commitment.name());
            case Failed(var code) -> Map.of(STAGE, "FAILED", CAUSE, code.toString());
            case Awaiting _ -> Map.of(STAGE, "AWAITING");
            case Declined _ -> Map.of(STAGE, "DECLINED");
            case Closed _ -> Map.of(STAGE, "CLOSED");
            case Starting _ -> Map.of(STAGE, "STARTING");
            case Denoising _ -> Map.of(STAGE, "DENOISING");
            case Answering _ -> Map.of(STAGE, "ANSWERING");
            case Rounds _ -> Map.of(STAGE, "ROUNDS");
        };
    }

    /** @throws IllegalArgumentException if the details are damaged */
    static SiteStage decode(Map<String, String> details) {
        String cause = details.getOrDefault(CAUSE, "");
        String commitment = details.getOrDefault(COMMITMENT, "");
        return switch (details.getOrDefault(STAGE, "")) {
            case "BLOCKED" ->
                new Blocked(
                        new Obstacle(Obstacle.Kind.valueOf(cause), details.getOrDefault(REASON, "")),
                        Commitment.valueOf(commitment));
            case "PAUSED" -> new Paused(Pause.valueOf(cause));
            case "QUEUED" -> new Queued(OtherWork.valueOf(cause), Commitment.valueOf(commitment));
            case "FAILED" ->
                new Failed(Stream.of(ErrorCode.values())
                        .filter(code -> code.toString().equals(cause))
                        .findAny()
                        .orElseThrow(() -> new IllegalArgumentException("No error has the code " + cause)));
            case "AWAITING" -> new Awaiting();
            case "DECLINED" -> new Declined();
            case "CLOSED" -> new Closed();
            case "STARTING" -> new Starting();
            case "DENOISING" -> new Denoising();
            case "ANSWERING" -> new Answering();
            case "ROUNDS" -> new Rounds();
            default -> throw new IllegalArgumentException("No stage has the details " + details);
        };
    }
}
