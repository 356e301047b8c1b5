package io.binnacle.prove.client;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.Parser;
import io.binnacle.api.health.HealthProto;
import io.binnacle.api.wire.ApiDescriptors;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The methods that a member offers to clients: etcd's and the health service's. */
public final class Methods {
    public static final List<MethodDescriptor> ALL = Stream.concat(
                    ApiDescriptors.methods().stream(),
                    HealthProto.getDescriptor().getServices().stream()
                            .flatMap(service -> service.getMethods().stream()))
            .toList();

    private static final Map<String, MethodDescriptor> BY_PATH =
            ALL.stream().collect(Collectors.toUnmodifiableMap(Methods::path, method -> method));

    private static final Map<Descriptor, String> PATHS = new ConcurrentHashMap<>();

    private Methods() {}

    public static String path(MethodDescriptor method) {
        return "/" + method.getService().getFullName() + "/" + method.getName();
    }

    /** The path of the method that takes this request. */
    public static String path(MessageOrBuilder request) {
        return PATHS.computeIfAbsent(
                request.getDescriptorForType(), _ -> path(taking(request).getFirst()));
    }

    /** The methods that take this request. Where there are two, the unary one comes before the stream. */
    public static List<MethodDescriptor> taking(MessageOrBuilder request) {
        return ALL.stream()
                .filter(method -> method.getInputType().equals(request.getDescriptorForType()))
                .toList();
    }

    public static MethodDescriptor at(String path) {
        MethodDescriptor method = BY_PATH.get(path);
        if (method == null) throw new IllegalArgumentException("no method " + path);
        return method;
    }

    /** Reads a method's responses, for a caller that does not know their class. */
    public static Parser<DynamicMessage> responses(MethodDescriptor method) {
        return DynamicMessage.getDefaultInstance(method.getOutputType()).getParserForType();
    }
}
