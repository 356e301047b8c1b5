/**
 * The Lease objects through which etcd-druid watches members and backups, and the pod's StatefulSet. Start at {@link
 * io.binnacle.etcdbrctl.kubernetes.ApiServer}. Calls block the caller's thread. Knows nothing of archives.
 */
@NullMarked
package io.binnacle.etcdbrctl.kubernetes;

import org.jspecify.annotations.NullMarked;
