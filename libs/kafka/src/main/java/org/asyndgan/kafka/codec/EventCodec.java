package org.asyndgan.kafka.codec;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import org.asyndgan.protocol.EventData;
import org.asyndgan.protocol.EventData.Alerts;
import org.asyndgan.protocol.EventData.Drafted;
import org.asyndgan.protocol.EventData.MasksMade;
import org.asyndgan.protocol.EventData.Published;
import org.asyndgan.protocol.EventData.Round;
import org.asyndgan.protocol.EventData.Shares;
import org.asyndgan.protocol.EventData.SiteChanged;
import org.asyndgan.protocol.EventData.SiteStatus;
import org.asyndgan.protocol.EventData.SiteStep;
import org.asyndgan.protocol.EventData.Started;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.EventData.Trained;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.schemas.AlertKind;
import org.asyndgan.schemas.AlertsField;
import org.asyndgan.schemas.DraftedField;
import org.asyndgan.schemas.EventMessage;
import org.asyndgan.schemas.MasksMadeField;
import org.asyndgan.schemas.ParticipationField;
import org.asyndgan.schemas.PublishedField;
import org.asyndgan.schemas.RoundField;
import org.asyndgan.schemas.SharesField;
import org.asyndgan.schemas.SiteChangedField;
import org.asyndgan.schemas.SiteStatusField;
import org.asyndgan.schemas.SiteStepField;
import org.asyndgan.schemas.StartedField;
import org.asyndgan.schemas.SteppedField;
import org.asyndgan.schemas.TrainedField;

/** Converts the events of a site, or the centre's larger events (with per-site entries) if {@code writer} is empty. */
record EventCodec(Optional<SiteId> writer) implements Codec<RunEvent, EventMessage> {

    private static final int MAX_ALERTS = 64;
    private static final int MAX_TEXT = 4096;

    @Override
    public EventMessage encode(RunEvent event) {
        RoundField round = event.data() instanceof Round now ? encodeRound(now) : null;
        return new EventMessage(
                event.source(), event.at(), event.step(), line(event.text()), fieldOf(event.data()), round);
    }

    @Override
    public RunEvent decode(EventMessage message) {
        String source = Fields.name("source", message.getSource());
        writer.ifPresent(
                site -> Fields.require(source.equals(RunEvent.sourceOf(site)), "site %s writes as %s", site, source));
        long step = Fields.atLeast(0, "step", message.getStep());
        EventData data = message.getRound() == null ? dataOf(message.getData()) : decodeRound(message.getRound());
        return new RunEvent(source, message.getAt(), step, line(message.getText()), data);
    }

    @Override
    public long payloadBytes() {
        return writer.isPresent() ? 12 << 10 : 1 << 20;
    }

    private static Object fieldOf(EventData data) {
        if (data instanceof SiteStatus status) {
            return new SiteStatusField(status.answers(), status.isCopyAlarm());
        } else if (data instanceof Started start) {
            return new StartedField(start.parameters(), start.engine(), start.javaVersion());
        } else if (data instanceof Stepped step) {
            Map<String, SiteStepField> sites = byName(step.sites(), EventCodec::encodeStep);
            return new SteppedField(step.stepsPerSecond(), step.millis(), step.learningRate(), step.drops(), sites);
        } else if (data instanceof Drafted step) {
            return new DraftedField(step.stepsPerSecond(), nullable(step.loss()), byName(step.folds(), folds -> folds));
        } else if (data instanceof SiteChanged change) {
            Participation now = change.participation();
            return new SiteChangedField(
                    change.site().slug(), ParticipationField.valueOf(now.state().name()), now.reason());
        } else if (data instanceof Alerts alerts) {
            return new AlertsField(AlertKind.valueOf(alerts.kind().name()), lines(alerts.messages()));
        } else if (data instanceof Shares shares) {
            return new SharesField(byName(shares.sites(), Fields::encode));
        } else if (data instanceof MasksMade made) {
            return new MasksMadeField(made.masks(), made.count());
        } else if (data instanceof Published published) {
            return new PublishedField(published.samples(), published.count());
        } else if (data instanceof Trained trained) {
            return new TrainedField(trained.step(), trained.loss(), trained.stepsPerSecond());
        }
        return null;
    }

    private static EventData dataOf(Object field) {
        if (field instanceof SiteStatusField status) {
            long answers = Fields.atLeast(0, "answers", status.getAnswers());
            return new SiteStatus(answers, status.getCopyAlarm());
        } else if (field instanceof StartedField start) {
            return new Started(start.getParameters(), line(start.getEngine()), line(start.getJavaVersion()));
        } else if (field instanceof SteppedField step) {
            Map<SiteId, SiteStep> sites = bySite(step.getSites(), EventCodec::decodeStep);
            return new Stepped(
                    step.getStepsPerSecond(), step.getMillis(), step.getLearningRate(), step.getDrops(), sites);
        } else if (field instanceof DraftedField step) {
            return new Drafted(
                    step.getStepsPerSecond(), optional(step.getLoss()), bySite(step.getFolds(), folds -> folds));
        } else if (field instanceof SiteChangedField change) {
            var state = ParticipationState.valueOf(change.getState().name());
            return new SiteChanged(site(change.getSite()), new Participation(state, change.getReason()));
        } else if (field instanceof AlertsField alerts) {
            return new Alerts(Alerts.Kind.valueOf(alerts.getKind().name()), lines(alerts.getMessages()));
        } else if (field instanceof SharesField shares) {
            return new Shares(bySite(shares.getSites(), Fields::decode));
        } else if (field instanceof MasksMadeField made) {
            return new MasksMade(made.getMasks(), made.getCount());
        } else if (field instanceof PublishedField published) {
            return new Published(published.getSamples(), published.getCount());
        } else if (field instanceof TrainedField trained) {
            long step = Fields.atLeast(0, "step", trained.getStep());
            return new Trained(step, trained.getLoss(), trained.getStepsPerSecond());
        }
        return EventData.NONE;
    }

    private static RoundField encodeRound(Round round) {
        return new RoundField(
                round.round(),
                round.awaited().stream().map(SiteId::slug).toList(),
                lines(round.results()),
                lines(round.warnings()));
    }

    private static Round decodeRound(RoundField round) {
        return new Round(
                round.getRound(),
                round.getAwaited().stream().map(EventCodec::site).toList(),
                lines(round.getResults()),
                lines(round.getWarnings()));
    }

    private static SiteStepField encodeStep(SiteStep step) {
        return new SiteStepField(
                step.folds(),
                step.staleness(),
                step.gradientNorm(),
                step.adversarialLoss(),
                step.fakeScore(),
                nullable(step.discriminatorLoss()),
                nullable(step.realScore()));
    }

    private static SiteStep decodeStep(SiteStepField step) {
        return new SiteStep(
                step.getFolds(),
                step.getStaleness(),
                step.getGradientNorm(),
                step.getAdversarialLoss(),
                step.getFakeScore(),
                optional(step.getDiscriminatorLoss()),
                optional(step.getRealScore()));
    }

    private static <V, F> Map<String, F> byName(Map<SiteId, V> values, Function<V, F> encode) {
        Map<String, F> fields = new TreeMap<>();
        values.forEach((site, value) -> fields.put(site.slug(), encode.apply(value)));
        return fields;
    }

    private static <V, F> Map<SiteId, V> bySite(Map<String, F> fields, Function<F, V> decode) {
        Map<SiteId, V> values = new TreeMap<>();
        fields.forEach((name, field) -> values.put(site(name), decode.apply(field)));
        return values;
    }

    private static SiteId site(String name) {
        return new SiteId(Fields.name("site", name));
    }

    private static Double nullable(OptionalDouble value) {
        return value.isPresent() ? value.getAsDouble() : null;
    }

    private static OptionalDouble optional(Double value) {
        return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    private static List<String> lines(List<String> texts) {
        return texts.stream().limit(MAX_ALERTS).map(EventCodec::line).toList();
    }

    private static String line(String text) {
        return Fields.cut(text, MAX_TEXT).replaceAll("\\p{Cc}", " ");
    }
}
