package io.binnacle.client.status;

import io.binnacle.client.etcd.RpcFailure;
import java.util.List;
import java.util.regex.Pattern;

/** Explains a failed call to the user of a tool, without the wrapping that Go's client puts around the cause. */
public final class CallFailures {
    private static final Pattern DIAL_ERROR = Pattern.compile(
            "latest balancer error: connection error: desc = \"(?:transport: )?(?:Error while dialing: )?(.*)\"");

    private CallFailures() {}

    /** Whether the call failed because no connection could be made. */
    public static boolean isDialError(RpcFailure failure) {
        return DIAL_ERROR.matcher(failure.description()).matches();
    }

    /** Whether the call needs a login, or a user with more rights. */
    public static boolean isDenied(RpcFailure failure) {
        return failure.description().endsWith("permission denied")
                || failure.description().endsWith("user name is empty");
    }

    static String cause(RpcFailure failure) {
        return DIAL_ERROR.matcher(failure.description()).replaceFirst("$1");
    }

    /** Says where the call failed and why, followed by the hint unless that is empty. */
    public static String explain(List<String> endpoints, RpcFailure failure, String hint) {
        return String.join(",", endpoints) + ": " + cause(failure) + (hint.isEmpty() ? "" : ": " + hint);
    }
}
