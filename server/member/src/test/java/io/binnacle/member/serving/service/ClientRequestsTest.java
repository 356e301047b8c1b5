package io.binnacle.member.serving.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientRequestsTest {
    @Test
    void aLongTextInPlaceOfAVersionIsNotKept() {
        ClientRequests requests = new ClientRequests();
        requests.count(Bytes.utf8("3.7"), false);
        requests.count(Bytes.utf8("3".repeat(1_000)), false);

        List<String> versions = new ArrayList<>();
        requests.forEach((version, stream, count) -> versions.add(version));
        assertThat(versions).as("kept versions").containsExactlyInAnyOrder("3.7", "unknown");
    }
}
