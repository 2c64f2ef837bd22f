package org.asyndgan.kafka.codec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.asyndgan.imaging.names.SiteName;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStatus;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.SyntheticSample;

/**
 * The topics of run R in federation F: {@code F.journal.R}, {@code F.masks.S.R} for site S, and so on.
 *
 * <p>The run comes last and names contain no dots, so an ACL on the prefix {@code F.masks.S.} covers all runs of
 * exactly one site. Kafka rejects topics that differ only in '.' versus '_', which cannot occur here because only S may
 * contain '_'.
 */
public record Topics(String federation, RunSettings run) {

    /** The name used in place of a site in the centre's dead-letter topic. */
    public static final String CENTRE = SiteName.CENTRE;

    public Topics {
        requireFederationName(federation);
    }

    /** Throws {@link IllegalArgumentException} if the name is not valid as a topic prefix. */
    public static void requireFederationName(String name) {
        if (!name.matches("[a-z0-9][a-z0-9-]{0,59}")) {
            throw new IllegalArgumentException(
                    "\"" + name + "\" is not a valid federation name: use lower-case letters, digits and"
                            + " '-', at most 60, starting with a letter or digit");
        }
    }

    public static Topic<RunStatus> runs(String federation) {
        return new Topic<>(TopicKind.RUNS.stem(federation), TopicKind.RUNS, new RunCodec());
    }

    /**
     * Returns the revocation topic. A record revokes the site named by its key; a tombstone readmits that site. A record
     * with the key {@code S.R} says that site S is erased from run R.
     */
    public static Topic<SiteId> revoked(String federation) {
        return new Topic<>(TopicKind.REVOKED.stem(federation), TopicKind.REVOKED, new RevocationCodec());
    }

    /** The key in {@link #revoked} which says that a site is erased from this run. */
    public String erasureKey(SiteId site) {
        return site + "." + run.name();
    }

    public Topic<SiteManifest> sites(SiteId site) {
        return of(TopicKind.SITES, Optional.of(site), new ManifestCodec(site));
    }

    public Topic<SharedMask> masks(SiteId site) {
        return of(TopicKind.MASKS, Optional.of(site), new MaskCodec(new PixelCodec(run), site));
    }

    public Topic<SyntheticBatch> synthetic(SiteId site) {
        return of(
                TopicKind.SYNTHETIC,
                Optional.of(site),
                new BatchCodec(PixelCodec.ofPatches(run), PixelCodec.ofDrafts(run), site));
    }

    public Topic<PositionedAnswer> gradients(SiteId site) {
        return of(
                TopicKind.GRADIENTS,
                Optional.of(site),
                new AnswerCodec(PixelCodec.ofPatches(run), PixelCodec.ofDrafts(run), site));
    }

    public Topic<FoldRecord> journal() {
        return of(TopicKind.JOURNAL, new FoldCodec());
    }

    public Topic<SyntheticSample> samples() {
        return of(TopicKind.SAMPLES, new SampleCodec(new PixelCodec(run.with("image.body", false)), run.classes()));
    }

    public Topic<RoundNetwork> networks(SiteId site) {
        return of(TopicKind.NETWORKS, Optional.of(site), new NetworkCodec(new WeightCodec(run)));
    }

    public Topic<RoundReply> replies(SiteId site) {
        return of(TopicKind.REPLIES, Optional.of(site), new ReplyCodec(new WeightCodec(run)));
    }

    /** The generator's dead letters. */
    public Topic<DeadLetter> dead() {
        return of(TopicKind.DEAD, Optional.empty(), new DeadLetterCodec(Optional.empty()));
    }

    /** A site's dead letters. */
    public Topic<DeadLetter> dead(SiteId site) {
        return of(TopicKind.DEAD, Optional.of(site), new DeadLetterCodec(Optional.of(site)));
    }

    public List<Topic<?>> ofSite(SiteId site) {
        return List.of(
                sites(site), masks(site), synthetic(site), gradients(site), networks(site), replies(site), dead(site));
    }

    /** All topics that a run with these sites needs, including the two federation-wide topics. */
    public List<Topic<?>> all(Collection<SiteId> sites) {
        List<Topic<?>> all =
                new ArrayList<>(List.of(runs(federation), revoked(federation), journal(), samples(), dead()));
        sites.forEach(site -> all.addAll(ofSite(site)));
        return all;
    }

    /** Returns the sorted sites for which the given topic names include a topic of this run. */
    public List<SiteId> sitesAmong(Collection<String> names) {
        return names.stream()
                .map(name -> name.split("\\.", -1))
                .filter(parts -> parts.length == 4 && parts[0].equals(federation) && parts[3].equals(run.name()))
                .map(parts -> parts[2])
                .filter(SiteName::isAllowed)
                .map(SiteId::new)
                .distinct()
                .sorted()
                .toList();
    }

    /** The largest {@link Topic#maxBytes} of the run, without the rounds, which have their own connections. */
    public int maxBytes() {
        return all(List.of(new SiteId("any"))).stream()
                .filter(topic -> topic.kind() != TopicKind.NETWORKS && topic.kind() != TopicKind.REPLIES)
                .mapToInt(Topic::maxBytes)
                .max()
                .orElseThrow();
    }

    /** The id of the generator's transactions. */
    public String transactionalId() {
        return transactionalPrefix(federation) + run.name();
    }

    public static String transactionalPrefix(String federation) {
        return federation + ".generator.";
    }

    private <T> Topic<T> of(TopicKind kind, Codec<T, ?> codec) {
        return new Topic<>(kind.stem(federation) + "." + run.name(), kind, codec);
    }

    private <T> Topic<T> of(TopicKind kind, Optional<SiteId> site, Codec<T, ?> codec) {
        String owner = site.map(SiteId::slug).orElse(CENTRE);
        return new Topic<>(kind.stem(federation) + "." + owner + "." + run.name(), kind, codec);
    }
}
