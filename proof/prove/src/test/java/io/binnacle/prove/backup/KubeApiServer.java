package io.binnacle.prove.backup;

import io.binnacle.prove.process.ProcessTool;
import io.binnacle.prove.process.RunningTool;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/** A real kube-apiserver on loopback, and kubectl as its administrator. */
final class KubeApiServer implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final int port = ServerSetup.freePort();
    private final String token = UUID.randomUUID().toString();
    private final List<RunningTool> started = new ArrayList<>();
    private final Path programs;
    private final Path home;

    /** Starts the server without waiting for it. */
    KubeApiServer(Path programs, Path home, String etcdAddress, String... flags)
            throws IOException, GeneralSecurityException {
        this.programs = programs;
        this.home = home;
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.writeString(
                home.resolve("accounts.key"),
                "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                        .formatted("PRIVATE KEY", Base64.getMimeEncoder().encodeToString(key)));
        Files.writeString(home.resolve("tokens.csv"), token + ",admin,admin,system:masters\n");
        Files.createFile(home.resolve("kubeconfig"));
        List<String> line = new ArrayList<>(List.of(
                programs.resolve("kube-apiserver").toString(),
                "--etcd-servers=http://" + etcdAddress,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--secure-port=" + port,
                "--endpoint-reconciler-type=none", // the others refuse a loopback address
                "--cert-dir=" + home,
                "--token-auth-file=tokens.csv",
                "--service-account-issuer=https://127.0.0.1:" + port,
                "--service-account-key-file=accounts.key",
                "--service-account-signing-key-file=accounts.key"));
        line.addAll(List.of(flags));
        start(line);
    }

    /** Starts the controllers, once the server is ready. Only elected ones hold a Lease, which a put-back waits for. */
    RunningTool startControllers(boolean elected) throws IOException {
        Files.writeString(home.resolve("controllers.conf"), """
            current-context: c
            contexts: [{name: c, context: {cluster: c, user: u}}]
            clusters: [{name: c, cluster: {server: "https://127.0.0.1:%d", certificate-authority: apiserver.crt}}]
            users: [{name: u, user: {token: "%s"}}]
            """.formatted(port, token));
        return start(List.of(
                programs.resolve("kube-controller-manager").toString(),
                "--kubeconfig=controllers.conf",
                "--secure-port=0",
                "--leader-elect=" + elected,
                "--flex-volume-plugin-dir=" + home.resolve("plugins")));
    }

    /** Runs kubectl with these space-separated arguments. */
    ToolRun kubectl(String arguments) {
        return kubectl(arguments, "");
    }

    /** The output of a kubectl that must succeed. */
    String run(String arguments) {
        return kubectl(arguments).output();
    }

    ToolRun kubectl(String arguments, String input) {
        return ToolRun.of(line(arguments), input, Map.of("HOME", home.toString()));
    }

    /** Starts a kubectl that ends with the server at the latest. */
    RunningTool startKubectl(String arguments) {
        return start(line(arguments));
    }

    /** Waits until a GET of the path succeeds with such a body. */
    void await(String path, Predicate<String> wanted) {
        try {
            Waiting.until(path, PATIENCE, Duration.ofSeconds(2), () -> {
                ToolRun run = kubectl("get --raw " + path);
                return run.exit() == 0 && wanted.test(run.stdout());
            });
        } catch (IllegalStateException e) {
            String log = started.getFirst().errors();
            throw new IllegalStateException(log.substring(Math.max(0, log.length() - 4000)), e);
        }
    }

    private List<String> line(String arguments) {
        List<String> line = new ArrayList<>(List.of(
                programs.resolve("kubectl").toString(),
                "--kubeconfig=" + home.resolve("kubeconfig"),
                "--server=https://127.0.0.1:" + port,
                "--certificate-authority=" + home.resolve("apiserver.crt"),
                "--token=" + token));
        line.addAll(List.of(arguments.split(" ", -1)));
        return line;
    }

    private RunningTool start(List<String> line) {
        started.add(new ProcessTool(line).start(List.of(), Map.of("HOME", home.toString()), home, new byte[0], false));
        return started.getLast();
    }

    @Override
    public void close() {
        for (RunningTool tool : started) tool.await(Duration.ZERO);
    }
}
