package io.binnacle.prove.permission;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Our server allows and denies every RPC for the same callers as real etcd, with the same messages. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@LongTest
@Covers(
        seconds = 40,
        paths = {
            "commands/Auth",
            "commands/Permissions",
            "service/Auth",
            "admission/Identities",
            "admission/AnonymousCalls"
        })
final class PermissionIT {

    private static final String SECRET = "0123456789abcdef0123456789abcdef";

    @Test
    void everyMethodAnswersEveryCallerAsRealEtcdDoes(@TempDir Path temp) throws Exception {
        compare(temp, "simple tokens", List.of());
    }

    @Test
    void everyMethodAnswersEveryCallerWithASignedTokenAsRealEtcdDoes(@TempDir Path temp) throws Exception {
        Path key = Files.writeString(temp.resolve("secret"), SECRET);

        compare(temp, "signed tokens", List.of("--auth-token=jwt,sign-method=HS256,priv-key=" + key));
    }

    private static void compare(Path temp, String tokens, List<String> flags) throws Exception {
        ServerCommand etcd = Needs.etcd37().server();
        ServerCommand ours = Needs.ourServer();

        Map<String, String> expected = PermissionMatrix.of(etcd, Files.createDirectory(temp.resolve("etcd")), flags);
        Map<String, String> actual = PermissionMatrix.of(ours, Files.createDirectory(temp.resolve("ours")), flags);

        Map<String, String> differing = new TreeMap<>();

        expected.forEach((question, answer) -> {
            if (!answer.equals(actual.get(question))) {
                differing.put(question, "etcd " + answer + ", ours " + actual.get(question));
            }
        });
        System.out.println("permissions with " + tokens + ": " + (expected.size() - differing.size()) + " of "
                + expected.size() + " answers equal");
        assertThat(differing).isEmpty();
    }
}
