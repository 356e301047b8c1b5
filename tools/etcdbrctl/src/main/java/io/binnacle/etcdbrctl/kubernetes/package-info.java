/**
 * The Lease objects through which etcd-druid watches members and backups: {@link
 * io.binnacle.etcdbrctl.kubernetes.SnapshotLeases} and {@link io.binnacle.etcdbrctl.kubernetes.MemberLease}; and the
 * pod's StatefulSet. Calls block the caller's thread. Knows nothing of archives.
 */
@NullMarked
package io.binnacle.etcdbrctl.kubernetes;

import org.jspecify.annotations.NullMarked;
