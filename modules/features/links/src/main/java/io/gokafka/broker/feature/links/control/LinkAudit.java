package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.AlterLink;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.CreateLink;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.PromoteTopics;
import io.gokafka.api.request.ResumeLink;
import io.gokafka.api.request.SourceContact;
import io.gokafka.broker.security.access.Changes;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Describes link requests for the audit log, without any values from the source's settings. Pure. */
final class LinkAudit {
    private LinkAudit() {}

    /** A check changes nothing, but it makes the broker connect to an address of the client's choice. */
    static String of(CheckLink request) {
        return "check only: " + source(request.source()) + ", " + scope(request.scope());
    }

    static String of(CreateLink request) {
        return link(request.name()) + ": " + source(request.source()) + ", " + scope(request.scope()) + ", "
                + rate(request.bytesPerSecond());
    }

    static String of(AlterLink request) {
        StringJoiner parts = new StringJoiner(", ", link(request.name()) + ": ", "");
        request.source().ifPresent(source -> parts.add(source(source)));
        request.scope().ifPresent(scope -> parts.add(scope(scope)));
        request.bytesPerSecond().ifPresent(rate -> parts.add(rate(rate)));
        return parts.toString();
    }

    static String of(ResumeLink request) {
        return link(request.name())
                + (request.topics().isEmpty() ? "" : ", topics " + list(request.topics()))
                + (request.acceptGaps() ? ", accept gaps" : "");
    }

    static String of(PromoteTopics request) {
        return link(request.link()) + ", topics " + list(request.topics()) + ", "
                + request.mode().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static String link(String name) {
        return "link '" + Changes.cut(name, 255) + "'";
    }

    private static String source(SourceContact source) {
        return "from " + list(source.addresses()) + (source.settings().isEmpty() ? "" : " with settings");
    }

    private static String scope(LinkScope scope) {
        return "topics " + list(scope.topics())
                + (scope.excludedTopics().isEmpty() ? "" : " except " + list(scope.excludedTopics()))
                + ", groups " + list(scope.groups())
                + (scope.copiesAcls() ? ", ACLs" : "")
                + (scope.copiesQuotas() ? ", quotas" : "")
                + (scope.skipsSchemas() ? ", no schemas" : "") + (scope.overwrites() ? ", overwrite" : "")
                + (scope.replicationFactor() == 0 ? "" : ", replication factor " + scope.replicationFactor());
    }

    private static String rate(long bytesPerSecond) {
        return bytesPerSecond == 0 ? "no rate limit" : bytesPerSecond + " bytes/s";
    }

    private static String list(List<?> items) {
        return Changes.cut(items.toString(), Changes.MAX_TEXT_LENGTH);
    }
}
