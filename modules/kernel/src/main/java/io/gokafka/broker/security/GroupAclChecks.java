package io.gokafka.broker.security;

import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Principals;
import io.gokafka.broker.config.SecurityKeys;
import io.gokafka.broker.metadata.SecurityImage;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Finds what names a group of the identity provider, and holds for no member. Safe for use by several threads.
 *
 * @param isClaimNeverSent whether tokens have logged in, and none has had the claim of the groups
 */
public record GroupAclChecks(Settings settings, BooleanSupplier isClaimNeverSent) {
    /** Throws {@link RequestException} when this broker knows nobody's groups. */
    public void requireClaim() {
        if (!readsGroups()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "an ACL for Group:NAME would hold for nobody, because the broker reads no groups from OAuth tokens:"
                            + " set oauth-jwks and oauth-groups-claim on all brokers, or name each user");
        }
    }

    private boolean readsGroups() {
        return !settings.get(SecurityKeys.JWKS).isEmpty()
                && !settings.get(SecurityKeys.GROUPS_CLAIM).isEmpty();
    }

    /** For {@code gokafka status}, each with its remedy. */
    List<String> warnings(SecurityImage stored) {
        List<String> warnings = new ArrayList<>();
        boolean hasGroupAcls = stored.acls().stream().map(Acl::principal).anyMatch(Principals::isGroup);
        if (hasGroupAcls && !readsGroups()) {
            warnings.add(
                    "ACLs name groups, but this broker reads no groups. So no group's grants hold, and each group's denials"
                            + " hold for all OAuth tokens. Set oauth-jwks and oauth-groups-claim.");
        } else if (hasGroupAcls && isClaimNeverSent.getAsBoolean()) {
            warnings.add("ACLs name groups, but no OAuth token at this broker has had the claim '"
                    + settings.get(SecurityKeys.GROUPS_CLAIM)
                    + "'. Correct oauth-groups-claim, or let the provider send the claim.");
        }
        stored.acls().stream()
                .map(Acl::principal)
                .filter(name -> name.startsWith(Acl.USER + Acl.GROUP))
                .findFirst()
                .map(Printable::text)
                .ifPresent(name -> warnings.add("The ACLs of " + name
                        + " hold for a user of that name, and for no group. Add the ACLs for " + Principals.nameOf(name)
                        + ", and run 'gokafka acls remove " + name + " --everything'."));
        Stream.concat(
                        settings.get(SecurityKeys.SUPER_USERS).stream(),
                        stored.quotas().keySet().stream().flatMap(entity -> entity.user().stream()))
                .filter(Principals::isGroup)
                .findFirst()
                .ifPresent(name -> warnings.add("super-users or a quota names " + Printable.text(name)
                        + ", but only ACLs can name a group. Name each user."));
        return warnings;
    }
}
