package io.binnacle.console.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Check;
import io.binnacle.client.status.Scrape;
import io.binnacle.console.contract.ContractJson;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RatesTest {
    private static Map<Long, Scrape> page(long puts, long refused, long quick, long all) {
        return Map.of(1L, Check.present(Scrape.of("""
            etcd_server_id{server_id="1"} 1
            grpc_server_handled_total{grpc_code="OK",grpc_method="Put"} %d
            grpc_server_handled_total{grpc_code="Unavailable",grpc_method="Range"} %d
            etcd_server_request_duration_seconds_bucket{type="Put",le="0.002"} %d
            etcd_server_request_duration_seconds_bucket{type="Put",le="0.004"} %d
            etcd_server_request_duration_seconds_bucket{type="Put",le="+Inf"} %4$d
            """.formatted(puts, refused, quick, all))));
    }

    @Test
    void countersBecomeRatesAndQuantilesAndARestartBecomesNoSpike() {
        Rates rates = new Rates();
        rates.add(Instant.ofEpochSecond(100), page(1000, 10, 500, 500));
        rates.add(Instant.ofEpochSecond(102), page(1100, 14, 500, 600));
        rates.add(Instant.ofEpochSecond(104), page(3, 0, 3, 3));
        rates.add(Instant.ofEpochSecond(106), Map.of());
        assertThat(ContractJson.of(rates.series()))
                .contains(
                        "\"reads\":[null,2.0,0.0,null]",
                        "\"writes\":[null,50.0,0.0,null]",
                        "\"failures\":[null,2.0,0.0,null]",
                        "\"requestP50\":[null,3.0,null,null]");
    }
}
