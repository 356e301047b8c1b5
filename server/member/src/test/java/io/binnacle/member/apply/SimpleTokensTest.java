package io.binnacle.member.apply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A random token stays valid on every member as long as it is in use. */
class SimpleTokensTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final SimpleTokens tokens = new SimpleTokens(10 * SECOND);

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

        tokens.assign("p", 2, "bob", 11 * SECOND); // triggers a sweep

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
        assertThat(tokens.userOf(other, 0)).isNull();
    }

    @Test
    void whatIsNoTokenHasNoIndex() {
        for (String text : new String[] {"", "abc", "a.b", "a.1.2", "a.", "a.-1"}) {
            assertThat(SimpleTokens.indexOf(text)).as(text).isEqualTo(-1);
        }
    }
}
