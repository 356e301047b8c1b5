/**
 * Who may do what: every RPC by every kind of caller, on any server that speaks etcd's API. Entry point: {@link
 * io.binnacle.prove.permission.PermissionMatrix}. The caller's thread; knows nothing of the servers' insides.
 */
@NullMarked
package io.binnacle.prove.permission;

import org.jspecify.annotations.NullMarked;
