package io.binnacle.base.url;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResolvedUrlsTest {

    @Test
    void aNameIsItsAddressAndLocalhostIsAName() throws Exception {
        String name = InetAddress.getLocalHost().getHostName(); // listed in the local hosts file
        String address = InetAddress.getByName(name).getHostAddress();

        assertThat(ResolvedUrls.of(
                        List.of("http://localhost:2380", "http://" + name + ":2380", "unix://localhost:2380")))
                .containsExactlyInAnyOrder(
                        "http://localhost:2380", "http://" + address + ":2380", "unix://localhost:2380");
        assertThat(ResolvedUrls.of(List.of("https://[::1]:2380", "http://127.0.0.1:2380")))
                .containsExactly("http://127.0.0.1:2380", "https://[::1]:2380");
    }

    @Test
    void aNameThatNobodyKnowsIsSaid() {
        assertThatThrownBy(() -> ResolvedUrls.of(List.of("http://nobody.invalid:2380")))
                .isInstanceOf(UnknownHostException.class);
    }
}
