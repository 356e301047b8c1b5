package io.binnacle.member.state.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.state.credentials.PasswordQueue.Job;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A caller that sends many requests delays itself but barely affects others. */
class PasswordQueueTest {

    private static final int JOBS_MAX = 100;

    private final PasswordQueue queue = new PasswordQueue(JOBS_MAX);

    private static Job job(String host) {
        return job(host, 50);
    }

    private static Job job(String host, int requestBytes) {
        return new Job(new PasswordAsker(host, requestBytes, () -> true, () -> {}), () -> {});
    }

    private static String hostOf(@Nullable Job job) {
        return job == null ? "none" : job.asker().host();
    }

    private List<String> next(int count) {
        List<String> hosts = new ArrayList<>();
        for (int taken = 0; taken < count; taken++) hosts.add(hostOf(queue.poll()));
        return hosts;
    }

    @Test
    void hostsTakeTurns() {
        for (int count = 0; count < 3; count++) queue.add(job("a"));
        queue.add(job("b"));
        queue.add(job("c"));
        queue.add(job("b"));

        assertThat(next(7)).containsExactly("a", "b", "c", "a", "b", "a", "none");
    }

    @Test
    void aClientThatHasFilledTheQueueMakesRoomForOthersButNotForItself() {
        Job last = job("a");
        for (int count = 1; count < JOBS_MAX; count++) queue.add(job("a"));
        queue.add(last);
        Job own = job("a");
        Job other = job("b");

        assertThat(queue.add(own)).isSameAs(own);
        assertThat(queue.add(other)).isSameAs(last);
        assertThat(next(3)).containsExactly("a", "b", "a");
    }

    @Test
    void whereEverybodyHasTheSameShareTheLastComerIsRefused() {
        for (int count = 0; count < JOBS_MAX; count++) queue.add(job("host " + count));
        Job late = job("late");

        assertThat(queue.add(late)).isSameAs(late);
        assertThat(next(JOBS_MAX + 1)).doesNotContain("late").endsWith("host 99", "none");
    }

    @Test
    void aHostIsAnAddressOrAnIpv6Network() {
        assertThat(PasswordAsker.hostOf("10.0.0.7:40312")).isEqualTo("10.0.0.7");
        assertThat(PasswordAsker.hostOf("[2001:db8:1:2:3::4]:5"))
                .isEqualTo(PasswordAsker.hostOf("[2001:db8:1:2::]:6"))
                .isNotEqualTo(PasswordAsker.hostOf("[2001:db8:1:3::]:6"));
        assertThat(PasswordAsker.hostOf("[fe80::1%eth0]:5")).isEqualTo(PasswordAsker.hostOf("[fe80::2]:6"));
        assertThat(PasswordAsker.hostOf("@")).as("a Unix socket").isEmpty();
    }

    @Test
    void largeRequestsWaitOnlyUpToTheirBytesAndKeepNoOrdinaryLoginOut() {
        Job large = job("a", 1_500_000);
        assertThat(queue.add(large)).isNull();
        assertThat(queue.add(large)).as("the second large request").isSameAs(large);
        assertThat(queue.add(job("a"))).isNull();

        assertThat(queue.poll()).isSameAs(large);
        assertThat(queue.add(large)).isNull();
    }
}
