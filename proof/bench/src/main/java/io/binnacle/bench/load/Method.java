package io.binnacle.bench.load;

import io.binnacle.prove.wire.RawCalls;
import io.grpc.MethodDescriptor;

/** The methods that loads call. Messages are raw bytes. */
public enum Method {
    RANGE("etcdserverpb.KV/Range", MethodDescriptor.MethodType.UNARY),
    RANGE_STREAM("etcdserverpb.KV/RangeStream", MethodDescriptor.MethodType.SERVER_STREAMING),
    PUT("etcdserverpb.KV/Put", MethodDescriptor.MethodType.UNARY),
    TXN("etcdserverpb.KV/Txn", MethodDescriptor.MethodType.UNARY),
    COMPACT("etcdserverpb.KV/Compact", MethodDescriptor.MethodType.UNARY),
    LEASE_GRANT("etcdserverpb.Lease/LeaseGrant", MethodDescriptor.MethodType.UNARY),
    STATUS("etcdserverpb.Maintenance/Status", MethodDescriptor.MethodType.UNARY),
    HASH_KV("etcdserverpb.Maintenance/HashKV", MethodDescriptor.MethodType.UNARY),
    DEFRAGMENT("etcdserverpb.Maintenance/Defragment", MethodDescriptor.MethodType.UNARY),
    WATCH("etcdserverpb.Watch/Watch", MethodDescriptor.MethodType.BIDI_STREAMING);

    private final String path;

    @SuppressWarnings("ImmutableEnumChecker") // immutable, just not annotated
    private final MethodDescriptor<byte[], byte[]> descriptor;

    Method(String path, MethodDescriptor.MethodType type) {
        this.path = path;
        descriptor = MethodDescriptor.<byte[], byte[]>newBuilder()
                .setFullMethodName(path)
                .setType(type)
                .setRequestMarshaller(RawCalls.BYTES)
                .setResponseMarshaller(RawCalls.BYTES)
                .build();
    }

    /** Service and method, as in the URL. */
    public String path() {
        return path;
    }

    /** The method alone, as in metrics. */
    public String shortName() {
        return path.substring(path.indexOf('/') + 1);
    }

    MethodDescriptor<byte[], byte[]> descriptor() {
        return descriptor;
    }
}
