/*
 * A queue worker on the share consumer of librdkafka 2.15 or newer.
 *
 *     cc worker.c -o worker -lrdkafka
 *     gokafka queues create naps
 *     gokafka produce --topic naps "2000 first"
 *     ./worker localhost:9092 naps naps
 */
#include <librdkafka/rdkafka.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

static volatile sig_atomic_t stopping;

static void stop(int signal_number) { stopping = signal_number; }

/* Stands for your own code: the job "2000 first" takes 2000 ms. Return RELEASE to retry a job after the queue's backoff. */
static rd_kafka_share_AcknowledgeType_t run(const rd_kafka_message_t *job) {
    char text[100];
    long millis;
    snprintf(text, sizeof text, "%.*s", (int)job->len, job->payload ? (const char *)job->payload : "");
    if (sscanf(text, "%9ld", &millis) != 1 || millis < 0) return RD_KAFKA_SHARE_ACKNOWLEDGE_TYPE_REJECT;
    struct timespec left = {millis / 1000, millis % 1000 * 1000000};
    while (nanosleep(&left, &left) != 0) continue;
    printf("attempt %d: %s\n", rd_kafka_message_delivery_count(job), text);
    fflush(stdout);
    return RD_KAFKA_SHARE_ACKNOWLEDGE_TYPE_ACCEPT;
}

static void report(rd_kafka_error_t *error) {
    if (!error) return;
    fprintf(stderr, "error: %s\n", rd_kafka_error_string(error));
    if (rd_kafka_error_is_fatal(error)) exit(1);
    rd_kafka_error_destroy(error);
}

/* A job whose acknowledgment fails may run again. */
static void commit(rd_kafka_share_t *worker) {
    rd_kafka_topic_partition_list_t *results = NULL;
    report(rd_kafka_share_commit_sync(worker, 30000, &results));
    if (!results) return;
    for (int i = 0; i < results->cnt; i++)
        if (results->elems[i].err) fprintf(stderr, "error: not acknowledged: %s\n", rd_kafka_err2str(results->elems[i].err));
    rd_kafka_topic_partition_list_destroy(results);
}

int main(int argc, char **argv) {
    if (argc != 4) return fprintf(stderr, "usage: worker BOOTSTRAP QUEUE TOPIC\n"), 2;
    char why[512];
    rd_kafka_share_t *worker;
    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    if (rd_kafka_conf_set(conf, "bootstrap.servers", argv[1], why, sizeof why) ||
        rd_kafka_conf_set(conf, "group.id", argv[2], why, sizeof why) ||
        rd_kafka_conf_set(conf, "share.acknowledgement.mode", "explicit", why, sizeof why) ||
        !(worker = rd_kafka_share_consumer_new(conf, why, sizeof why)))
        return fprintf(stderr, "error: %s\n", why), 1;

    rd_kafka_topic_partition_list_t *topics = rd_kafka_topic_partition_list_new(1);
    rd_kafka_topic_partition_list_add(topics, argv[3], RD_KAFKA_PARTITION_UA);
    rd_kafka_resp_err_t failure = rd_kafka_share_subscribe(worker, topics);
    rd_kafka_topic_partition_list_destroy(topics);
    if (failure) return fprintf(stderr, "error: %s\n", rd_kafka_err2str(failure)), 1;

    signal(SIGINT, stop);
    signal(SIGTERM, stop);
    while (!stopping) {
        rd_kafka_messages_t *jobs;
        report(rd_kafka_share_poll(worker, 1000, &jobs));
        for (size_t i = 0; i < rd_kafka_messages_count(jobs); i++) {
            rd_kafka_message_t *job = rd_kafka_messages_get(jobs, i);
            /* librdkafka itself acknowledges a record that it cannot read. */
            if (job->err) fprintf(stderr, "error: %s\n", rd_kafka_message_errstr(job));
            else rd_kafka_share_acknowledge_type(worker, job, run(job));
        }
        rd_kafka_messages_destroy(jobs);
        commit(worker);
    }
    report(rd_kafka_share_consumer_close(worker));
    report(rd_kafka_share_destroy(worker));
    return 0;
}
