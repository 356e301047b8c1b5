package io.binnacle.api.wire;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.binnacle.api.etcdserverpb.RpcProto;
import io.binnacle.api.v3electionpb.V3electionpbProto;
import io.binnacle.api.v3lockpb.V3lockpbProto;
import java.util.List;
import java.util.stream.Stream;

/**
 * The way to protobuf's descriptors, which a member loads only when it first needs them. Protobuf's classes initialise
 * each other in a cycle, so two threads that entered it at different classes could deadlock. Thread-safe.
 *
 * <p>Loading takes about 200 ms of processor time. On the core thread of a busy machine, that can cause an election.
 */
public final class ApiDescriptors {

    private static final List<MethodDescriptor> METHODS = Stream.of(
                    RpcProto.getDescriptor(), V3lockpbProto.getDescriptor(), V3electionpbProto.getDescriptor())
            .flatMap(file -> file.getServices().stream())
            .flatMap(service -> service.getMethods().stream())
            .toList();

    private ApiDescriptors() {}

    /** Call before asking a generated class for its descriptor. */
    public static void load() {
        // The JVM initialises this class once, and makes other threads wait for it.
    }

    /** The methods of etcd's client services. */
    public static List<MethodDescriptor> methods() {
        return METHODS;
    }
}
