/**
 * Permission checks: every RPC by every kind of caller, against any server that implements etcd's API. Entry point:
 * {@link io.binnacle.prove.permission.PermissionMatrix}. Runs on the caller's thread and does not depend on server
 * internals.
 */
@NullMarked
package io.binnacle.prove.permission;

import org.jspecify.annotations.NullMarked;
