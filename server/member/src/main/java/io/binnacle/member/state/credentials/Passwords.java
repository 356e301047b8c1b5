package io.binnacle.member.state.credentials;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Offload;
import io.binnacle.member.state.credentials.PasswordQueue.Job;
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
 * Computes and verifies bcrypt hashes. Each takes tens of milliseconds of CPU, so they never run on an event loop or
 * agent, and only a few run at a time so that a burst of logins delays only other logins.
 *
 * <p>Clients log in again whenever a token expires or a connection drops, nearly always with the same correct password.
 * A verified password is therefore cached, in memory only, as a minimum-cost hash that takes one or two milliseconds to
 * check. A wrong password always pays the full cost of the stored hash. Thread-safe.
 */
public final class Passwords {

    /** The longest password that bcrypt uses in full. */
    public static final int PASSWORD_BYTES_MAX = 72;

    private static final int WAITING_MAX = 1024;
    private static final int REMEMBERED_MAX = 1024;
    private static final int REMEMBERED_COST = 4; // bcrypt's minimum

    private final Offload offload;
    private final SecureRandom random;
    private final int cost;
    private final int atOnceMax;
    private final PasswordQueue waiting = new PasswordQueue(WAITING_MAX); // guards itself and running
    private int running;
    /** Keyed by stored hash, least recently used first; guarded by itself. */
    private final LinkedHashMap<String, String> remembered = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
            return size() > REMEMBERED_MAX;
        }
    };

    /**
     * Creates a hasher that runs off the event loops.
     *
     * @param random source of salts
     * @param cost base-2 logarithm of the number of rounds for new hashes, 4 to 31
     * @param atOnceMax maximum concurrent jobs, at least 1
     */
    public Passwords(Offload offload, SecureRandom random, int cost, int atOnceMax) {
        Check.that(cost >= 4 && cost <= 31 && atOnceMax >= 1, "cost %d, %d at once", cost, atOnceMax);
        this.offload = offload;
        this.random = random;
        this.cost = cost;
        this.atOnceMax = atOnceMax;
    }

    /**
     * Hashes a password of at most {@value #PASSWORD_BYTES_MAX} bytes and passes the base64-encoded hash to
     * {@code then} on an offload thread. No callback runs if the caller has stopped waiting.
     */
    public void hash(PasswordAsker asker, String password, Consumer<String> then) {
        submit(new Job(asker, () -> {
            String hash = hash(password.getBytes(StandardCharsets.UTF_8), cost);
            then.accept(Base64.getEncoder().encodeToString(hash.getBytes(StandardCharsets.US_ASCII)));
        }));
    }

    private String hash(byte[] password, int cost) {
        byte[] seen = password.length > PASSWORD_BYTES_MAX ? Arrays.copyOf(password, PASSWORD_BYTES_MAX) : password;
        return BCrypt.hashpw(seen, BCrypt.gensalt("$2a", cost, random));
    }

    /**
     * Checks a password against a stored hash, calling back like {@link #hash}. A malformed hash matches no password.
     */
    public void check(PasswordAsker asker, String password, Bytes stored, Consumer<Boolean> then) {
        submit(new Job(asker, () -> then.accept(matches(password.getBytes(StandardCharsets.UTF_8), stored.toUtf8()))));
    }

    /**
     * For a user who is unknown or has no password, takes as long as checking a wrong password, so that timing does not
     * reveal which users exist.
     */
    public void checkNobodys(PasswordAsker asker, String password, Runnable then) {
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
        // up front, so a wrong password takes the same time whether cached or not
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

    /**
     * Runs one job, then drains the queue. There is one worker thread per concurrent job, and each exits when no work
     * is left.
     */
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

    /** Starts a new worker for the queued jobs when an error kills this one. */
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
