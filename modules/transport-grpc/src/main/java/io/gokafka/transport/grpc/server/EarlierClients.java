package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.DescribeAcls;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.ResourceType;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The broker with {@code grpc-hide-subject-acls}. Clients of data format 2 fail at an ACL of a subject. Clients of data format 3 expect those
 * ACLs, and send the same request, so the operator has to choose.
 */
record EarlierClients(Requests broker) implements Requests {
    /** The clients of both formats were built with this library. */
    private static final String USER_AGENT = "grpc-java-netty/1.85.1";

    @Override
    @SuppressWarnings("unchecked") // a result is replaced by one of its type
    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
        CompletableFuture<R> answer = broker.submit(request, context);
        boolean hides = switch (request) {
            case DescribeAcls list -> list.filter().type().isEmpty();
            case AlterAcls change ->
                change.remove().stream().anyMatch(filter -> filter.type().isEmpty());
            default -> false;
        };
        return hides && Callers.userAgent().startsWith(USER_AGENT)
                ? answer.thenApply(result -> (R) withoutSubjects(result))
                : answer;
    }

    private static Response withoutSubjects(Response result) {
        return result instanceof AlterAcls.Result(List<Acl> removed)
                ? new AlterAcls.Result(withoutSubjects(removed))
                : new DescribeAcls.Result(withoutSubjects(((DescribeAcls.Result) result).acls()));
    }

    private static List<Acl> withoutSubjects(List<Acl> acls) {
        return acls.stream().filter(acl -> acl.type() != ResourceType.SUBJECT).toList();
    }
}
