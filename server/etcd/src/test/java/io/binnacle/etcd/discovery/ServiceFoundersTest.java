package io.binnacle.etcd.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Code;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.etcd.discovery.ServiceFounders.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Members that share a token find each other through the discovery service, in order of arrival. */
class ServiceFoundersTest {

    private static final String SIZE = "/_etcd/registry/t/_config/size";

    private final Memory service = new Memory();
    private final List<Long> pauses = new ArrayList<>();

    private ServiceFounders member(String id) {
        return new ServiceFounders(service, "t", List.of("e"), id, pauses::add);
    }

    @Test
    void theFirstOnesOfTheRegisteredAreTheFoundersInTheOrderOfTheirComing() throws Exception {
        service.put(SIZE, "3");
        service.put("/_etcd/registry/t/members/b", "m2=http://b:1");
        service.coming.add(new String[] {"/_etcd/registry/t/members/a", "m1=http://a:1"});

        assertThat(member("c").join("m3=http://c:1")).isEqualTo("m2=http://b:1,m3=http://c:1,m1=http://a:1");
    }

    @Test
    void aMemberThatComesAgainFindsItsPlace() throws Exception {
        service.put(SIZE, "1");
        service.put("/_etcd/registry/t/members/a", "m1=http://a:1");

        assertThat(member("a").join("m1=http://a:1")).isEqualTo("m1=http://a:1");
    }

    @Test
    void aFullClusterAMissingSizeAndABadOneAreRefused() throws Exception {
        assertThatThrownBy(() -> member("a").join("m=u"))
                .isInstanceOf(Refused.class)
                .hasMessage("discovery: size key not found");
        for (String bad : List.of("x", "0", "-1", "", "1.5")) {
            service.put(SIZE, bad);
            assertThatThrownBy(() -> member("a").join("m=u")).as(bad).hasMessage("discovery: size key is bad");
        }
        service.put(SIZE, "1");
        service.put("/_etcd/registry/t/members/b", "m2=http://b:1");
        assertThatThrownBy(() -> member("a").join("m=u")).hasMessage("discovery: cluster is full");
    }

    @Test
    void aServiceThatDoesNotAnswerIsAskedAgainAfterPausesThatDouble() throws Exception {
        service.put(SIZE, "1");
        service.unanswered = 10;

        assertThat(member("a").join("m1=http://a:1")).isEqualTo("m1=http://a:1");
        assertThat(pauses).startsWith(2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 256L);
    }

    /** An in-memory discovery service whose keys can also appear while a caller is waiting for them. */
    private static final class Memory implements Registry {
        private final Map<String, Entry> entries = new TreeMap<>();
        private final List<String[]> coming = new ArrayList<>();
        private long revision = 1;
        private int unanswered;

        private void answer() throws RpcFailure {
            if (unanswered > 0) {
                unanswered--;
                throw new RpcFailure(Code.DEADLINE_EXCEEDED, "context deadline exceeded");
            }
        }

        @Override
        public @Nullable String value(String key) throws RpcFailure {
            answer();
            Entry entry = entries.get(key);
            return entry == null ? null : entry.value();
        }

        @Override
        public Entries entries(String prefix) throws RpcFailure {
            answer();
            return new Entries(
                    entries.values().stream()
                            .filter(entry -> entry.key().startsWith(prefix))
                            .toList(),
                    revision);
        }

        @Override
        public void put(String key, String value) throws RpcFailure {
            answer();
            revision++;
            Entry old = entries.get(key);
            entries.put(key, new Entry(key, value, old == null ? revision : old.created()));
        }

        @Override
        public void follow(String prefix, long from, Predicate<Entry> enough) throws RpcFailure {
            for (String[] next : coming) {
                put(next[0], next[1]);
                Entry entry = entries.get(next[0]);
                if (entry != null && enough.test(entry)) return;
            }
            throw new RpcFailure(Code.DEADLINE_EXCEEDED, "nobody else comes");
        }
    }
}
