package org.asyndgan.federation;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.Faults;
import org.asyndgan.kafka.TransportException;

/** Manages SCRAM credentials and ACLs at the brokers. */
final class BrokerUsers implements AutoCloseable {

    private static final ScramCredentialInfo SCRAM = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 8192);

    private final BrokerSettings broker;
    private final Admin admin;

    BrokerUsers(BrokerSettings broker) {
        this.broker = broker;
        this.admin = broker.admin("provision");
    }

    /** Sets a user's password and replaces its ACLs. */
    void set(String user, String password, List<AclBinding> acls) {
        var credential = new UserScramCredentialUpsertion(user, SCRAM, password);
        await(user, admin.alterUserScramCredentials(List.of(credential)).all());
        await(user, admin.createAcls(acls).all());
        List<AclBindingFilter> obsolete = await(
                        user, admin.describeAcls(rightsOf(user)).values())
                .stream()
                .filter(acl -> !acls.contains(acl))
                .map(AclBinding::toFilter)
                .toList();
        await(user, admin.deleteAcls(obsolete).all());
    }

    /** Deletes a user's ACLs, which also affects open connections, and its password if it has one. */
    void remove(String user) {
        await(user, admin.deleteAcls(List.of(rightsOf(user))).all());
        var deletion = new UserScramCredentialDeletion(user, SCRAM.mechanism());
        try {
            await(user, admin.alterUserScramCredentials(List.of(deletion)).all());
        } catch (TransportException e) {
            if (!(e.getCause() instanceof ResourceNotFoundException)) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ofSeconds(1));
    }

    static AclBindingFilter rightsOf(String user) {
        return new AclBindingFilter(
                ResourcePatternFilter.ANY,
                new AccessControlEntryFilter("User:" + user, null, AclOperation.ANY, AclPermissionType.ANY));
    }

    private <T> T await(String user, KafkaFuture<T> future) {
        return Faults.await(future, broker, "setting the password and ACLs of " + user + " (--admin-brokers)");
    }
}
