package io.binnacle.bench.load;

import io.binnacle.prove.wire.RawCalls;
import io.grpc.MethodDescriptor;

/** The methods that loads call. Messages are raw bytes. */
public enum Method {
    RANGE("etcdserverpb.KV/Range", MethodDescriptor.MethodType.UNARY),
    RANGE_STREAM("etcdserverpb.KV/RangeStream", MethodDescriptor.MethodType.SERVER_STREAMING),
    PUT("etcdserverpb.KV/Put", MethodDescriptor.MethodType.UNARY),
    DELETE_RANGE("etcdserverpb.KV/DeleteRange", MethodDescriptor.MethodType.UNARY),
    TXN("etcdserverpb.KV/Txn", MethodDescriptor.MethodType.UNARY),
    COMPACT("etcdserverpb.KV/Compact", MethodDescriptor.MethodType.UNARY),
    LEASE_GRANT("etcdserverpb.Lease/LeaseGrant", MethodDescriptor.MethodType.UNARY),
    LEASE_REVOKE("etcdserverpb.Lease/LeaseRevoke", MethodDescriptor.MethodType.UNARY),
    LEASE_KEEP_ALIVE("etcdserverpb.Lease/LeaseKeepAlive", MethodDescriptor.MethodType.BIDI_STREAMING),
    LEASE_TIME_TO_LIVE("etcdserverpb.Lease/LeaseTimeToLive", MethodDescriptor.MethodType.UNARY),
    LOCK("v3lockpb.Lock/Lock", MethodDescriptor.MethodType.UNARY),
    UNLOCK("v3lockpb.Lock/Unlock", MethodDescriptor.MethodType.UNARY),
    CAMPAIGN("v3electionpb.Election/Campaign", MethodDescriptor.MethodType.UNARY),
    RESIGN("v3electionpb.Election/Resign", MethodDescriptor.MethodType.UNARY),
    ROLE_ADD("etcdserverpb.Auth/RoleAdd", MethodDescriptor.MethodType.UNARY),
    ROLE_DELETE("etcdserverpb.Auth/RoleDelete", MethodDescriptor.MethodType.UNARY),
    MEMBER_LIST("etcdserverpb.Cluster/MemberList", MethodDescriptor.MethodType.UNARY),
    STATUS("etcdserverpb.Maintenance/Status", MethodDescriptor.MethodType.UNARY),
    SNAPSHOT("etcdserverpb.Maintenance/Snapshot", MethodDescriptor.MethodType.SERVER_STREAMING),
    HASH("etcdserverpb.Maintenance/Hash", MethodDescriptor.MethodType.UNARY),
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
