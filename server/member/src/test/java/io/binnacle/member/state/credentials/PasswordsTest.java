package io.binnacle.member.state.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.binnacle.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Passwords are hashed as in etcd, on other threads and a few at a time. */
@Tag("slow")
class PasswordsTest {

    /** A bcrypt hash as written by Go, taken from the recorded API scenarios. */
    private static final String RECORDED =
            "JDJhJDA0JDl3VWVORGtZRXZUYm5BTGZYQlVPSi5qNjhwUVlDR2FRR0lpSHQ4VFZFM1JvWEdZU1NZNDJP";

    private final ArrayDeque<Runnable> threads = new ArrayDeque<>();
    private final Passwords passwords = new Passwords(threads::add, new SecureRandom(), 4, 2);
    private final List<String> hashes = new ArrayList<>();
    private final List<Boolean> answers = new ArrayList<>();
    private final AtomicInteger refused = new AtomicInteger();
    private final PasswordAsker asker = new PasswordAsker("a", 0, () -> true, refused::incrementAndGet);

    private Bytes hashed(Passwords by, String password) {
        by.hash(asker, password, hashes::add);
        runThreads();
        return Bytes.of(Base64.getDecoder().decode(hashes.getLast()));
    }

    private void runThreads() {
        for (Runnable work = threads.poll(); work != null; work = threads.poll()) work.run();
    }

    @Test
    void aHashIsThatOfItsPasswordAndOfNoOther() {
        Bytes stored = hashed(passwords, "pässword");

        passwords.check(asker, "pässword", stored, answers::add);
        passwords.check(asker, "password", stored, answers::add);
        passwords.check(asker, "", stored, answers::add);
        runThreads();

        assertThat(stored.toUtf8()).startsWith("$2a$04$").hasSize(60);
        assertThat(answers).containsExactly(true, false, false);
    }

    @Test
    void aPasswordThatWasRightIsRightMuchSoonerTheNextTime() {
        Passwords costly = new Passwords(threads::add, new SecureRandom(), 12, 2);
        Bytes stored = hashed(costly, "password");
        long first = nanosOfCheck(costly, "password", stored);
        long[] next = new long[5];
        for (int i = 0; i < next.length; i++) next[i] = nanosOfCheck(costly, "password", stored);
        nanosOfCheck(costly, "Password", stored);

        assertThat(answers).containsExactly(true, true, true, true, true, true, false);
        assertThat(Arrays.stream(next).min().orElseThrow())
                .as("256 times less work")
                .isLessThan(first / 8);
    }

    private long nanosOfCheck(Passwords checked, String password, Bytes stored) {
        long begin = System.nanoTime();
        checked.check(asker, password, stored, answers::add);
        runThreads();
        return System.nanoTime() - begin;
    }

    @Test
    void aRememberedPasswordIsNobodysOnceItsHashIsReplaced() {
        Bytes before = hashed(passwords, "old");
        Bytes after = hashed(passwords, "new");

        passwords.check(asker, "old", before, answers::add);
        runThreads();
        passwords.check(asker, "old", after, answers::add);
        runThreads();

        assertThat(answers).containsExactly(true, false);
    }

    @Test
    void theEmptyPasswordAndTheLongestOneCanBeHashed() {
        for (String password : new String[] {"", "x".repeat(Passwords.PASSWORD_BYTES_MAX)}) {
            passwords.check(asker, password, hashed(passwords, password), answers::add);
            runThreads();
        }

        assertThat(answers).containsExactly(true, true);
    }

    @Test
    void whatIsNoHashIsNobodysPassword() {
        for (String stored : new String[] {"", "x", "$2a$04$", "$2a$99$" + "a".repeat(53), "%%%"}) {
            passwords.check(asker, "x", Bytes.utf8(stored), answers::add);
        }
        runThreads();

        assertThat(answers).hasSize(5).containsOnly(false);
    }

    @Test
    void aRecordedHashIsRead() {
        Bytes stored = Bytes.of(Base64.getDecoder().decode(RECORDED.getBytes(StandardCharsets.US_ASCII)));

        passwords.check(asker, "surely not this one", stored, answers::add);
        runThreads();

        assertThat(stored.toUtf8()).startsWith("$2a$04$");
        assertThat(answers).containsExactly(false);
    }

    @Test
    void onlyAFewAreUnderWayAndTheCrowdIsBounded() {
        boolean[] waits = {true};
        PasswordAsker crowd = new PasswordAsker("a", 0, () -> waits[0], refused::incrementAndGet);
        for (int count = 0; count < 2 + 1024; count++) passwords.hash(crowd, "x", hashes::add);
        assertThat(threads).hasSize(2);
        assertThat(refused.get()).isZero();

        passwords.hash(crowd, "x", hashes::add);
        assertThat(refused.get()).isEqualTo(1);

        waits[0] = false;
        passwords.hash(asker, "x", hashes::add);
        runThreads();
        assertThat(refused.get()).as("there is room where others have left").isEqualTo(1);
        assertThat(hashes).as("two were under way").hasSize(3);
    }

    @Test
    void anErrorKeepsNobodyWaiting() {
        for (int count = 0; count < 3; count++) {
            passwords.hash(asker, "x", unused -> {
                throw new IllegalStateException("on purpose");
            });
        }
        passwords.hash(asker, "x", hashes::add);

        for (Runnable work = threads.poll(); work != null; work = threads.poll()) {
            assertThat(catchThrowable(work::run))
                    .satisfiesAnyOf(
                            error -> assertThat(error).isNull(),
                            error -> assertThat(error).hasMessage("on purpose"));
        }

        assertThat(hashes).hasSize(1);
    }

    @Test
    void anUnknownNameTakesAsLongAsAWrongPassword() {
        Passwords costly = new Passwords(threads::add, new SecureRandom(), 9, 2);
        Bytes stored = hashed(costly, "password");
        nanosOfCheck(costly, "password", stored);
        long[] known = new long[5];
        long[] unknown = new long[known.length];
        for (int i = 0; i < known.length; i++) {
            known[i] = nanosOfCheck(costly, "x", stored);
            long begin = System.nanoTime();
            costly.checkNobodys(asker, "x".repeat(100 * i), () -> answers.add(false));
            runThreads();
            unknown[i] = System.nanoTime() - begin;
        }

        double ratio = (double) Arrays.stream(unknown).min().orElseThrow()
                / Arrays.stream(known).min().orElseThrow();
        assertThat(ratio).isBetween(0.5, 2.0);
    }
}
