package io.gokafka.transport.kafka.transaction;

import io.gokafka.transport.kafka.api.PassingErrors;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class PassingTransactionErrorsTest {

    @ParameterizedTest
    @EnumSource(names = {"INIT_PRODUCER_ID", "ADD_PARTITIONS_TO_TXN", "ADD_OFFSETS_TO_TXN", "END_TXN"})
    void clientsTryAgainAfterAPassingFailure(ApiKeys key) {
        PassingErrors.assertRetried(key, TransactionApis::all, version -> TransactionSamples.request(key, version));
    }
}
