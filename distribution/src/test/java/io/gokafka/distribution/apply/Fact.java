package io.gokafka.distribution.apply;

import io.gokafka.api.security.Acl;

/** One value that a file declares, or that a cluster has as the owner's own value. */
record Fact(String owner, String name, String value) {
    static Fact of(Acl acl) {
        return new Fact("user '" + acl.principal().substring(Acl.USER.length()) + "'", "acl", acl.toString());
    }
}
