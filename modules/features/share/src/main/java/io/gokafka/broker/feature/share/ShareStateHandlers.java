package io.gokafka.broker.feature.share;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Settlement;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.broker.coordinator.CoordinatorRuntime;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.common.request.ListShareStates;
import io.gokafka.common.request.OpenShareState;
import io.gokafka.common.request.ResetShareStates;
import io.gokafka.common.request.WriteShareStates;
import io.gokafka.common.request.WriteShareStates.Write;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Handles the requests that brokers send to a share coordinator, rejecting anything that replay could not apply. */
final class ShareStateHandlers {
    private final CoordinatorRuntime<ShareCoordinator> coordinators;

    ShareStateHandlers(CoordinatorRuntime<ShareCoordinator> coordinators) {
        this.coordinators = coordinators;
    }

    void addTo(RequestRouter router) {
        router.add(OpenShareState.class, (request, _) -> open(request));
        router.add(WriteShareStates.class, (request, _) -> write(request.writes()));
        router.add(
                ListShareStates.class,
                (request, _) -> coordinators.require(request.group()).list(request.group()));
        router.add(ResetShareStates.class, (request, _) -> reset(request));
    }

    private CompletableFuture<OpenShareState.Result> open(OpenShareState request) {
        require(
                request.term() >= 0
                        && request.key().partition() >= 0
                        && request.startOffset().orElse(0) >= 0,
                "terms, partitions and offsets must not be negative");
        return coordinators.require(request.key().group()).open(request);
    }

    private CompletableFuture<WriteShareStates.Result> write(List<Write> writes) {
        require(!writes.isEmpty(), "the request must contain at least one write");
        for (Write write : writes) {
            require(
                    write.ranges().stream().allMatch(ShareStateHandlers::isValid),
                    "a range contains a negative number or ends before it starts");
        }
        List<ShareCoordinator> found = writes.stream()
                .map(write -> write.key().group())
                .distinct()
                .map(coordinators::require)
                .distinct()
                .toList();
        require(
                found.size() == 1,
                "all groups in a request must map to the same partition of " + ShareCoordinator.TOPIC);
        return found.getFirst().write(writes);
    }

    static boolean isValid(Range range) {
        return range.firstOffset() >= 0
                && range.firstOffset() <= range.lastOffset()
                && range.lastOffset() < Long.MAX_VALUE
                && range.deliveryCount() >= 0
                && range.deliveryCount() <= Short.MAX_VALUE
                && range.dueTime() >= 0
                && range.generation() >= (range.isLocked() || !range.reason().isEmpty() ? 1 : 0)
                && range.lockMillis() >= 0
                && range.reason().length() <= Settlement.MAX_REASON;
    }

    private CompletableFuture<ResetShareStates.Result> reset(ResetShareStates request) {
        require(
                request.starts().stream().allMatch(start -> start.partition() >= 0 && start.offset() >= 0),
                "partitions and offsets must not be negative");
        return coordinators.require(request.group()).reset(request);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new RequestException(ErrorCode.INVALID_REQUEST, otherwise);
        }
    }
}
