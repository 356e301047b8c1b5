package io.binnacle.bench.scenario;

import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.bench.load.Connection;
import io.binnacle.bench.load.LoadResult;
import io.binnacle.bench.load.Method;
import io.binnacle.bench.load.PacedLoop;
import io.binnacle.bench.load.Request;
import io.binnacle.bench.process.MeasuredServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures an authenticated user's puts while others log in. Each login spends tens of milliseconds of CPU on its
 * password.
 */
final class Logins implements Scenario {

    private static final String ROOT = "root";
    private static final String PASSWORD = "a password";
    private static final int VALUE_BYTES = 256;
    private static final int PUTS_PER_SECOND = 500;
    private static final int LOGINS_PER_SECOND = 20;
    /** Rounds with and without logins alternate, so that varying disk performance affects both equally. */
    private static final int TURNS = 7;

    private static final long TURN_MILLIS = 5_000;
    private static final long ANSWER_SECONDS_MAX = 30;

    @Override
    public String name() {
        return "logins";
    }

    @Override
    public String about() {
        return "500 puts/s of 256 bytes with a simple token, without and with 20 logins/s at the default cost of"
                + " passwords, in turns; medians of the turns";
    }

    @Override
    public Figures run(Bed bed) throws IOException, InterruptedException {
        Figures figures = new Figures();
        List<LoadResult> quiet = new ArrayList<>();
        List<LoadResult> busy = new ArrayList<>();
        List<LoadResult> answered = new ArrayList<>();
        long turnMillis = bed.scale().millis(TURN_MILLIS);
        try (MeasuredServer server = bed.fresh()) {
            String token = enable(server);
            try (PacedLoop puts = new PacedLoop(
                    server.clientPort(),
                    token,
                    Request.put("bench/login/", VALUE_BYTES),
                    1_000,
                    bed.scale().rate(PUTS_PER_SECOND))) {
                TimeUnit.MILLISECONDS.sleep(3 * turnMillis); // warm-up
                for (int turn = 0; turn < TURNS; turn++) {
                    quiet.add(during(puts, turnMillis));
                    try (PacedLoop logins = new PacedLoop(server.clientPort(), login(), 1, LOGINS_PER_SECOND)) {
                        TimeUnit.MILLISECONDS.sleep(turnMillis / 5);
                        logins.phase();
                        busy.add(during(puts, turnMillis));
                        answered.add(logins.phase());
                    }
                }
            }
        }
        note(figures, "quiet", quiet);
        note(figures, "with logins", busy);
        figures.less("put p99 with logins ÷ quiet", median(busy, 99) / median(quiet, 99));
        figures.less("login p50 ms", median(answered, 50));
        check(figures, "logins", answered);
        return figures;
    }

    private static LoadResult during(PacedLoop puts, long millis) throws InterruptedException {
        puts.phase();
        TimeUnit.MILLISECONDS.sleep(millis);
        return puts.phase();
    }

    private static Request login() {
        return Request.ofTexts(Method.AUTHENTICATE, ROOT, PASSWORD);
    }

    /** Creates the only user, enables authentication, and logs in. */
    private static String enable(MeasuredServer server) throws IOException, InterruptedException {
        try (Connection connection = Connection.to(server.clientPort())) {
            connection.await(Request.ofTexts(Method.USER_ADD, ROOT, PASSWORD), ANSWER_SECONDS_MAX);
            connection.await(Request.ofTexts(Method.USER_GRANT_ROLE, ROOT, ROOT), ANSWER_SECONDS_MAX);
            connection.await(Request.empty(Method.AUTH_ENABLE), ANSWER_SECONDS_MAX);
            return AuthenticateResponse.parseFrom(connection.await(login(), ANSWER_SECONDS_MAX))
                    .getToken();
        }
    }

    private static void note(Figures figures, String when, List<LoadResult> turns) {
        figures.less("put p99 " + when + " ms", median(turns, 99));
        figures.less(
                "worst put " + when + " ms",
                turns.stream().mapToDouble(LoadResult::worstMillis).max().orElseThrow());
        check(figures, "puts " + when, turns);
    }

    private static double median(List<LoadResult> turns, double percent) {
        return Figures.median(
                turns.stream().mapToDouble(turn -> turn.millis(percent)).toArray());
    }

    private static void check(Figures figures, String what, List<LoadResult> turns) {
        for (LoadResult turn : turns) {
            figures.check(turn.failed() == 0, turn.failed() + " " + what + " failed, " + turn.firstFailure());
        }
    }
}
