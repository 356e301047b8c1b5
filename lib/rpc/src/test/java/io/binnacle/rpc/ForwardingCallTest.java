package io.binnacle.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ForwardingCallTest {

    private final List<String> heard = new ArrayList<>();
    private final Call behind = stub(Call.class);
    private final ForwardingCall call = () -> behind;

    /** A sample value for each parameter and return type of a call's methods. */
    private final List<Object> values = List.of(
            7L,
            3,
            true,
            "text",
            Bytes.utf8("message"),
            new Status(Code.ABORTED, "why"),
            Metadata.EMPTY,
            List.of("certificate"),
            stub(Loop.class),
            stub(CallTrace.class),
            stub(MessageBody.class));

    private <T> T stub(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (unused, method, arguments) -> {
                    if (method.getName().equals("toString")) return type.getSimpleName();
                    heard.add(method.getName() + (arguments == null ? "[]" : Arrays.toString(arguments)));
                    return value(method.getReturnType());
                }));
    }

    private @Nullable Object value(Class<?> type) {
        Class<?> boxed = MethodType.methodType(type).wrap().returnType();
        return values.stream().filter(boxed::isInstance).findFirst().orElse(null);
    }

    /** Covers every method of the interface, so that a new default method is not overlooked. */
    @Test
    void whatIsNotOverriddenReachesTheCallBehindAndItsAnswerComesBack() throws ReflectiveOperationException {
        for (Method method : Call.class.getMethods()) {
            heard.clear();
            Object[] arguments =
                    Arrays.stream(method.getParameterTypes()).map(this::value).toArray();

            Object answer = method.invoke(call, arguments);

            String given = Arrays.toString(arguments);
            // two are built on other, overridable methods
            assertThat(heard)
                    .isEqualTo(
                            switch (method.getName() + arguments.length) {
                                case "reply1" ->
                                    List.of("send" + given, "finish[" + Status.OK + ", " + Metadata.EMPTY + "]");
                                case "finish1" -> List.of("finish[" + arguments[0] + ", " + Metadata.EMPTY + "]");
                                default -> List.of(method.getName() + given);
                            });
            assertThat(String.valueOf(answer))
                    .as(method.getName())
                    .isEqualTo(String.valueOf(value(method.getReturnType())));
        }
    }
}
