package io.gokafka.broker.feature.share;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExtendJobs;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ReceiptFailure;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Settlement;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.IndexedImage;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sends a worker's settlements and extensions to the leaders of their partitions. They are idempotent, so those with an unknown outcome are
 * retried across a leader change.
 *
 * <p>Threading: thread-safe; blocks.
 */
final class ReceiptRouter {
    private static final Duration RETRY_TIME = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(25);

    /** One receipt of a request. */
    private static final class Item {
        private final String receipt;
        private final Function<Receipt, ReceiptCommand> command;

        /** Empty once the command is confirmed. */
        private volatile Optional<Failure> failure =
                Optional.of(Failure.of(ErrorCode.UNAVAILABLE, "the request was interrupted; try again"));

        Item(String receipt, Function<Receipt, ReceiptCommand> command) {
            this.receipt = receipt;
            this.command = command;
        }

        boolean isPending() {
            return failure.filter(each -> each.code().isRetriable()).isPresent();
        }
    }

    private record Routed(Item item, ReceiptCommand command) {}

    private final ShareServices services;
    private final JobLeaders leaders;

    ReceiptRouter(ShareServices services, JobLeaders leaders) {
        this.services = services;
        this.leaders = leaders;
    }

    List<ReceiptFailure> settle(String queue, List<Settlement> settlements, RequestContext client)
            throws InterruptedException {
        return apply(
                queue,
                settlements.stream()
                        .map(each -> new Item(
                                each.receipt(),
                                receipt -> new ReceiptCommand.Settle(receipt, each.outcome(), end(each.reason()))))
                        .toList(),
                new MemberTopics(services, queue, client, "SettleJobs"));
    }

    private static String end(String reason) {
        int from = Math.max(0, reason.length() - Settlement.MAX_REASON);
        return reason.substring(from > 0 && Character.isLowSurrogate(reason.charAt(from)) ? from + 1 : from);
    }

    List<ReceiptFailure> extend(ExtendJobs request, RequestContext client) throws InterruptedException {
        return apply(
                request.queue(),
                request.receipts().stream()
                        .map(each -> new Item(each, receipt -> new ReceiptCommand.Extend(receipt, request.lock())))
                        .toList(),
                new MemberTopics(services, request.queue(), client, "ExtendJobs"));
    }

    private List<ReceiptFailure> apply(String queue, List<Item> items, MemberTopics topics)
            throws InterruptedException {
        Deadline end = Deadline.in(RETRY_TIME);
        attempt(queue, items, topics);
        while (items.stream().anyMatch(Item::isPending)
                && !end.passed()
                && services.kernel().router().isOpen()) {
            Thread.sleep(PAUSE);
            attempt(queue, items.stream().filter(Item::isPending).toList(), topics);
        }
        return items.stream()
                .flatMap(item ->
                        item
                                .failure
                                .map(why -> new ReceiptFailure(item.receipt, Failure.of(why.code(), why.message())))
                                .stream())
                .toList();
    }

    private void attempt(String queue, List<Item> items, MemberTopics topics) throws InterruptedException {
        Map<BrokerId, List<Routed>> byLeader = new LinkedHashMap<>();
        for (Item item : items) {
            try {
                Receipt receipt = Receipt.decode(queue, item.receipt);
                TopicPartition partition = partitionOf(receipt, topics);
                BrokerId leader = leaders.leaderOf(receipt)
                        .orElseThrow(() ->
                                new RequestException(ErrorCode.NO_LEADER, partition + " has no leader; try again"));
                byLeader.computeIfAbsent(leader, _ -> new ArrayList<>())
                        .add(new Routed(item, item.command.apply(receipt)));
            } catch (RequestException e) {
                item.failure = Optional.of(e.failure());
            }
        }
        ClusterCaller.Action<Map.Entry<BrokerId, List<Routed>>> send =
                each -> send(queue, each.getKey(), each.getValue());
        if (byLeader.size() == 1) {
            send.run(byLeader.entrySet().iterator().next());
        } else {
            ClusterCaller.forEach(byLeader.entrySet(), send);
        }
    }

    private TopicPartition partitionOf(Receipt receipt, MemberTopics topics) {
        IndexedImage known = services.kernel().metadata().latest();
        Optional<ClusterImage.Topic> topic = known.image().topic(receipt.topicId());
        if (topic.isEmpty()) {
            throw known.index() >= receipt.metadataIndex()
                    ? Receipt.stale("the job's topic was deleted").toException()
                    : new RequestException(
                            ErrorCode.UNAVAILABLE, "this broker has not caught up with the metadata log; try again");
        }
        topics.checkRight(topic.get().name());
        return new TopicPartition(topic.get().name(), receipt.partition());
    }

    private void send(String queue, BrokerId leader, List<Routed> routed) throws InterruptedException {
        try {
            List<Optional<Failure>> outcomes = leaders.apply(
                    leader, queue, routed.stream().map(Routed::command).toList());
            for (int i = 0; i < routed.size(); i++) {
                routed.get(i).item.failure = outcomes.get(i);
            }
        } catch (RequestException e) {
            routed.forEach(each -> each.item.failure = Optional.of(e.failure()));
        }
    }
}
