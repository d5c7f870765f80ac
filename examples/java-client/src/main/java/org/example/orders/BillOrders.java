package org.example.orders;

import io.gokafka.api.request.Isolation;
import io.gokafka.client.ClientConfig;
import io.gokafka.client.Consumer;
import io.gokafka.client.ConsumerConfig;
import io.gokafka.client.ConsumerRecord;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.client.ProducerRecord;
import io.gokafka.client.StartFrom;
import io.gokafka.client.Transaction;
import io.gokafka.client.TransactionAbortedException;
import io.gokafka.client.TransactionConfig;
import io.gokafka.client.TransactionalProducer;
import java.time.Duration;
import java.util.List;

/**
 * Writes one bill for each order, exactly one, however often this program or a broker is killed. Start a few, each with a name of its own as the
 * second argument: they share the orders.
 */
public final class BillOrders {
    private BillOrders() {}

    public static void main(String[] args) {
        String brokers = args.length > 0 ? args[0] : "127.0.0.1:9092";
        String name = args.length > 1 ? args[1] : "biller-1";
        ConsumerConfig reading = ConsumerConfig.defaults()
                .withGroup("billers")
                .withStartFrom(StartFrom.EARLIEST)
                .withAutoCommit(false) // the transactions commit what was read
                .withIsolation(Isolation.READ_COMMITTED);
        try (GokafkaClient client = GokafkaClient.connect(ClientConfig.of(brokers));
                TransactionalProducer producer = client.transactionalProducer(TransactionConfig.of(name));
                Consumer consumer = client.consumer(reading)) {
            consumer.subscribe(List.of("orders"));
            while (true) {
                List<ConsumerRecord> orders = consumer.poll(Duration.ofSeconds(1));
                try (Transaction transaction = producer.begin(consumer)) {
                    for (ConsumerRecord order : orders) {
                        transaction.send(ProducerRecord.of("bills", "to pay: " + order.valueText()));
                    }
                    transaction.commit(); // the bills are written, and the orders read: both or neither
                    orders.forEach(order -> System.out.println("billed " + order.valueText()));
                } catch (TransactionAbortedException | OperationTimeoutException e) {
                    System.err.println("resumes after the last committed transaction: " + e.getMessage());
                }
            }
        }
    }
}
