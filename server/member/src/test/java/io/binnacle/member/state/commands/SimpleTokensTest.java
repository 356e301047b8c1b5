package io.binnacle.member.state.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A random token stays valid on every member as long as it is in use. */
class SimpleTokensTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private static final long BYTES_MAX = 10_000;

    private final SimpleTokens tokens = new SimpleTokens(10 * SECOND, BYTES_MAX);

    @Test
    void aTokenIsItsPrefixAndTheIndexOfItsEntry() {
        String token = tokens.assign("abcdefghijklmnop", 42, "alice", 0);

        assertThat(token).isEqualTo("abcdefghijklmnop.42");
        assertThat(SimpleTokens.indexOf(token)).isEqualTo(42);
        assertThat(tokens.userOf(token, 1)).isEqualTo("alice");
        assertThat(tokens.userOf("abcdefghijklmnop.43", 1)).isNull();
    }

    @Test
    void everyUseGivesATokenItsWholeLifeAgain() {

        String token = tokens.assign("p", 1, "alice", 0);

        assertThat(tokens.userOf(token, 9 * SECOND)).isEqualTo("alice");
        assertThat(tokens.userOf(token, 18 * SECOND)).isEqualTo("alice");
        assertThat(tokens.userOf(token, 28 * SECOND)).isNull();
    }

    @Test
    void anUnusedTokenIsGoneEvenIfTheClockIsAskedAsOfBefore() {

        String old = tokens.assign("p", 1, "alice", 0);

        tokens.assign("p", 2, "bob", 1);
        assertThat(tokens.userOf("p.2", 9 * SECOND)).isEqualTo("bob");
        tokens.expire(11 * SECOND);

        assertThat(tokens.userOf(old, 0)).isNull();
        assertThat(tokens.userOf("p.2", 12 * SECOND)).isEqualTo("bob");
    }

    @Test
    void aUsersLoginsEndTogether() {
        String one = tokens.assign("p", 1, "alice", 0);
        String two = tokens.assign("q", 2, "alice", 0);
        String other = tokens.assign("r", 3, "bob", 0);

        tokens.forget(Set.of("alice"));

        assertThat(tokens.userOf(one, 0)).isNull();
        assertThat(tokens.userOf(two, 0)).isNull();
        assertThat(tokens.userOf(other, 0)).isEqualTo("bob");
        tokens.forgetAll();
        assertThat(tokens.bytes().used()).isZero();
        assertThat(tokens.userOf(other, 0)).isNull();
    }

    @Test
    void whatIsNoTokenHasNoIndex() {
        for (String text : new String[] {"", "abc", "a.b", "a.1.2", "a.", "a.-1"}) {
            assertThat(SimpleTokens.indexOf(text)).as(text).isEqualTo(-1);
        }
    }

    @Test
    void aLoginBeyondTheShareDropsTheLongestUnused() {
        AtomicInteger reached = new AtomicInteger();
        tokens.bytes().onReached(reached::incrementAndGet);
        String name = "n".repeat(1_500); // three of these fit
        for (int index = 1; index <= 3; index++) tokens.assign("p", index, name, index);
        tokens.userOf("p.2", 4);
        tokens.userOf("p.1", 5);
        assertThat(reached).hasValue(0);

        tokens.assign("p", 4, name, 6);
        assertThat(tokens.userOf("p.3", 7)).as("the longest unused").isNull();
        tokens.assign("p", 5, name, 8);
        assertThat(tokens.userOf("p.2", 9)).as("the longest unused").isNull();
        for (String kept : List.of("p.1", "p.4", "p.5"))
            assertThat(tokens.userOf(kept, 9)).isEqualTo(name);
        assertThat(reached).hasValue(2);
    }

    @Test
    void aTokenInUseOutlastsAFloodOfLoginsThatStaysWithinTheShare() {
        String busy = tokens.assign("p", 0, "alice", 0);
        for (int index = 1; index <= 10_000; index++) {
            tokens.assign("p", index, "bob", index);
            assertThat(tokens.bytes().used()).as("heap of the tokens").isBetween(1L, BYTES_MAX);
            if (index % 10 == 0) assertThat(tokens.userOf(busy, index)).isEqualTo("alice");
        }
        tokens.expire(11 * SECOND);
        assertThat(tokens.bytes().used()).isZero();
    }

    @Test
    void theNewestTokenIsKeptEvenIfItAloneExceedsTheShare() {
        String name = "n".repeat((int) BYTES_MAX);
        assertThat(tokens.userOf(tokens.assign("p", 1, name, 0), 0)).isEqualTo(name);
    }
}
