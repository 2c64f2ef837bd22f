package org.asyndgan.federation;

import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.asyndgan.kafka.codec.TopicKind;
import org.asyndgan.kafka.codec.Topics;

/**
 * Defines each party's Kafka ACLs, which apply to all runs. Everything else is denied.
 *
 * <p>Prefixes end with a dot and names contain none, so the ACLs of {@code mercy} do not cover {@code mercy-2}.
 */
final class AccessRules {

    private final String federation;
    private final String principal;
    private final List<AclBinding> acls = new ArrayList<>();

    private AccessRules(Kit kit) {
        this.federation = kit.federation();
        this.principal = "User:" + kit.user();
    }

    /** Returns the ACLs for the kit of the generator, the segmenter or a site. */
    static List<AclBinding> of(Kit kit) {
        String party = kit.name();
        AccessRules rules = new AccessRules(kit);
        rules.single(TopicKind.RUNS, READ);
        switch (party) {
            case Kit.GENERATOR -> rules.generator();
            case Kit.SEGMENTER -> rules.segmenter();
            default -> rules.site(party);
        }
        return rules.acls;
    }

    /** Adds a site's ACLs. A site reads its own output to recover its offset and masks, and to detect replacement. */
    private void site(String site) {
        own(TopicKind.SITES, site, READ, WRITE);
        own(TopicKind.MASKS, site, READ, WRITE);
        own(TopicKind.SYNTHETIC, site, READ);
        own(TopicKind.GRADIENTS, site, READ, WRITE);
        own(TopicKind.NETWORKS, site, READ);
        own(TopicKind.REPLIES, site, READ, WRITE);
        own(TopicKind.DEAD, site, WRITE);
    }

    private void generator() {
        allow(ResourceType.TOPIC, federation + ".", CREATE, DESCRIBE, DESCRIBE_CONFIGS);
        allow(ResourceType.TRANSACTIONAL_ID, Topics.transactionalPrefix(federation), WRITE);
        single(TopicKind.RUNS, WRITE);
        single(TopicKind.REVOKED, READ);
        all(TopicKind.SITES, READ);
        all(TopicKind.MASKS, READ);
        all(TopicKind.SYNTHETIC, WRITE);
        all(TopicKind.GRADIENTS, READ);
        all(TopicKind.JOURNAL, READ, WRITE);
        all(TopicKind.SAMPLES, READ, WRITE);
        own(TopicKind.DEAD, Topics.CENTRE, WRITE);
    }

    private void segmenter() {
        single(TopicKind.REVOKED, READ);
        all(TopicKind.JOURNAL, READ);
        all(TopicKind.SAMPLES, READ);
        all(TopicKind.NETWORKS, READ, WRITE);
        all(TopicKind.REPLIES, READ);
    }

    private void single(TopicKind kind, AclOperation operation) {
        allow(ResourceType.TOPIC, kind.stem(federation), operation);
    }

    private void all(TopicKind kind, AclOperation... operations) {
        allow(ResourceType.TOPIC, kind.stem(federation) + ".", operations);
    }

    private void own(TopicKind kind, String owner, AclOperation... operations) {
        allow(ResourceType.TOPIC, kind.stem(federation) + "." + owner + ".", operations);
    }

    private void allow(ResourceType type, String name, AclOperation... operations) {
        var pattern = new ResourcePattern(type, name, name.endsWith(".") ? PatternType.PREFIXED : PatternType.LITERAL);
        for (AclOperation operation : operations) {
            acls.add(new AclBinding(
                    pattern, new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW)));
        }
    }
}
