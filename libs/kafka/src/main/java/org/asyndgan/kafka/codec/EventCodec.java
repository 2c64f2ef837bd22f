package org.asyndgan.kafka.codec;

import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunEvent.DatasetWarning;
import org.asyndgan.protocol.RunEvent.MasksMade;
import org.asyndgan.protocol.RunEvent.Published;
import org.asyndgan.protocol.RunEvent.Round;
import org.asyndgan.protocol.RunEvent.SiteChanged;
import org.asyndgan.protocol.RunEvent.Stalled;
import org.asyndgan.protocol.RunEvent.Stepped;
import org.asyndgan.protocol.RunEvent.Trained;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.schemas.DatasetWarningField;
import org.asyndgan.schemas.MasksMadeField;
import org.asyndgan.schemas.ParticipationField;
import org.asyndgan.schemas.PublishedField;
import org.asyndgan.schemas.RoundField;
import org.asyndgan.schemas.RunEventMessage;
import org.asyndgan.schemas.SiteChangedField;
import org.asyndgan.schemas.StalledField;
import org.asyndgan.schemas.SteppedField;
import org.asyndgan.schemas.TrainedField;

/** Converts the events of the generator and the trainer. */
record EventCodec() implements Codec<RunEvent, RunEventMessage> {

    private static final int MAX_TEXT = 4096;

    @Override
    public RunEventMessage encode(RunEvent event) {
        return new RunEventMessage(fieldOf(event));
    }

    private static Object fieldOf(RunEvent event) {
        return switch (event) {
            case Stepped stepped -> new SteppedField(stepped.step());
            case SiteChanged change -> {
                Participation now = change.participation();
                yield new SiteChangedField(
                        change.site().slug(),
                        ParticipationField.valueOf(now.state().name()),
                        now.reason());
            }
            case Stalled stalled -> new StalledField(line(stalled.reason()));
            case DatasetWarning warning -> new DatasetWarningField(line(warning.text()));
            case MasksMade made -> new MasksMadeField(made.masks(), made.count());
            case Published published -> new PublishedField(published.samples(), published.count());
            case Trained trained -> new TrainedField(trained.step());
            case Round round -> new RoundField(round.round());
        };
    }

    @Override
    public RunEvent decode(RunEventMessage message) {
        Object field = message.getEvent();
        return switch (field) {
            case SteppedField stepped -> new Stepped(Fields.atLeast(0, "step", stepped.getStep()));
            case SiteChangedField change -> {
                var site = new SiteId(Fields.name("site", change.getSite()));
                var state = ParticipationState.valueOf(change.getState().name());
                yield new SiteChanged(site, new Participation(state, change.getReason()));
            }
            case StalledField stalled -> new Stalled(line(stalled.getReason()));
            case DatasetWarningField warning -> new DatasetWarning(line(warning.getText()));
            case MasksMadeField made -> new MasksMade(made.getMasks(), made.getCount());
            case PublishedField published -> new Published(published.getSamples(), published.getCount());
            case TrainedField trained -> new Trained(Fields.atLeast(0, "step", trained.getStep()));
            default -> new Round(((RoundField) field).getRound());
        };
    }

    /** One text, with up to four bytes per character. */
    @Override
    public long payloadBytes() {
        return 4L * MAX_TEXT;
    }

    private static String line(String text) {
        return Fields.cut(text, MAX_TEXT).replaceAll("\\p{Cc}", " ");
    }
}
