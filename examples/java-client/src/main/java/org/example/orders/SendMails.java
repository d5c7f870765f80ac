package org.example.orders;

import io.gokafka.client.ClientConfig;
import io.gokafka.client.Delivery;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.QueueConfig;
import io.gokafka.client.QueueConsumer;

/** Works on the topic "mails" as a member of the share group "mailer", until it is stopped. Start a few: they share the records. */
public final class SendMails {
    private SendMails() {}

    public static void main(String[] args) {
        String brokers = args.length > 0 ? args[0] : "127.0.0.1:9092";
        try (GokafkaClient client = GokafkaClient.connect(ClientConfig.of(brokers));
                QueueConsumer worker = client.queueConsumer(QueueConfig.of("mailer", "mails"))) {
            Runtime.getRuntime().addShutdownHook(new Thread(worker::close)); // hands back what is not finished
            worker.process(SendMails::send); // accepts a record when send returns, and releases it when send throws
        }
    }

    private static void send(Delivery delivery) {
        String address = delivery.record().valueText();
        if (address == null || !address.contains("@")) {
            System.out.println("rejected " + address);
            delivery.reject(); // becomes a dead letter
        } else if (address.endsWith("@busy.example") && delivery.count() < 3) {
            System.out.println("try " + delivery.count() + " failed for " + address);
            delivery.release(); // comes again after a pause
        } else {
            System.out.println("sent to " + address);
        }
    }
}
