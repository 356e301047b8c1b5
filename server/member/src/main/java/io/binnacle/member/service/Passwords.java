package io.binnacle.member.service;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Offload;
import io.binnacle.member.service.PasswordQueue.Job;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.security.crypto.bcrypt.BCrypt;

/**
 * Makes and compares bcrypt hashes, each of which takes tens of milliseconds of a core: never on a loop or an agent,
 * and only a few at a time, so that a crowd of logins waits for itself and not everybody for it.
 *
 * <p>Clients log in again whenever a token ends or a connection breaks, nearly always with the password that was right
 * before. So a password that was right is remembered, in memory only, by a hash of the lowest cost: that compares in
 * one or two milliseconds. What is wrong is never quicker than the stored hash allows. Safe for all threads.
 */
public final class Passwords {

    /** The longest password that bcrypt looks at whole. */
    static final int PASSWORD_BYTES_MAX = 72;

    private static final int WAITING_MAX = 1024;
    private static final int REMEMBERED_MAX = 1024;
    private static final int REMEMBERED_COST = 4; // the least there is

    private final Offload offload;
    private final SecureRandom random;
    private final int cost;
    private final int atOnceMax;
    private final PasswordQueue waiting = new PasswordQueue(WAITING_MAX); // guarded by itself, with running
    private int running;
    /** By stored hash, the longest unused first; guarded by itself. */
    private final LinkedHashMap<String, String> remembered = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
            return size() > REMEMBERED_MAX;
        }
    };

    /**
     * Hashes off the loops.
     *
     * @param random for salts
     * @param cost the binary logarithm of the rounds of new hashes, 4 to 31
     * @param atOnceMax how many may be under way at a time, at least 1
     */
    public Passwords(Offload offload, SecureRandom random, int cost, int atOnceMax) {
        Check.that(cost >= 4 && cost <= 31 && atOnceMax >= 1, "cost %d, %d at once", cost, atOnceMax);
        this.offload = offload;
        this.random = random;
        this.cost = cost;
        this.atOnceMax = atOnceMax;
    }

    /**
     * Hashes a password of at most {@value #PASSWORD_BYTES_MAX} bytes and gives the base64 of the text to {@code then},
     * on a thread of the off-load. Nothing is called if the asker waits no more.
     */
    void hash(PasswordAsker asker, String password, Consumer<String> then) {
        submit(new Job(asker, () -> {
            String hash = hash(password.getBytes(StandardCharsets.UTF_8), cost);
            then.accept(Base64.getEncoder().encodeToString(hash.getBytes(StandardCharsets.US_ASCII)));
        }));
    }

    private String hash(byte[] password, int cost) {
        byte[] seen = password.length > PASSWORD_BYTES_MAX ? Arrays.copyOf(password, PASSWORD_BYTES_MAX) : password;
        return BCrypt.hashpw(seen, BCrypt.gensalt("$2a", cost, random));
    }

    /** Whether the password is that of a stored hash; as {@link #hash}. What is no hash is nobody's. */
    void check(PasswordAsker asker, String password, Bytes stored, Consumer<Boolean> then) {
        submit(new Job(asker, () -> then.accept(matches(password.getBytes(StandardCharsets.UTF_8), stored.toUtf8()))));
    }

    /**
     * Takes as long as comparing a wrong password does, for a user whom there is not: time must not tell who there is.
     */
    void checkNobodys(PasswordAsker asker, String password, Runnable then) {
        submit(new Job(asker, () -> {
            byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
            hash(bytes, REMEMBERED_COST);
            hash(bytes, cost);
            then.run();
        }));
    }

    private boolean matches(byte[] password, String stored) {
        String quick;
        synchronized (remembered) {
            quick = remembered.get(stored);
        }
        if (quick != null && BCrypt.checkpw(password, quick)) return true;
        // always, so that a wrong password takes the same time
        String next = quick == null ? hash(password, REMEMBERED_COST) : quick;
        if (!matchesStored(password, stored)) return false;
        if (password.length <= PASSWORD_BYTES_MAX) {
            synchronized (remembered) {
                remembered.put(stored, next);
            }
        }
        return true;
    }

    private static boolean matchesStored(byte[] password, String stored) {
        try {
            return BCrypt.checkpw(password, stored);
        } catch (IllegalArgumentException noHash) {
            return false; // a client may store any bytes as a hash
        }
    }

    private void submit(Job job) {
        Job loser = null;
        boolean begins;
        synchronized (waiting) {
            begins = running < atOnceMax;
            if (begins) {
                running++;
            } else {
                loser = waiting.add(job);
            }
        }
        if (begins) offload.run(() -> work(job));
        if (loser != null) loser.asker().refused().run();
    }

    /** Does one job, then whatever waits: as many threads as may be under way, each as long as there is work. */
    private void work(Job first) {
        @Nullable Job job = first;
        try {
            while (job != null) {
                job.work().run();
                job = next();
            }
        } finally {
            if (job != null) leaveToOthers();
        }
    }

    /** An error ends this thread, but not the turn of those who wait. */
    private void leaveToOthers() {
        Job next = next();
        if (next != null) offload.run(() -> work(next));
    }

    private @Nullable Job next() {
        synchronized (waiting) {
            Job next = waiting.poll();
            if (next == null) running--;
            return next;
        }
    }
}
