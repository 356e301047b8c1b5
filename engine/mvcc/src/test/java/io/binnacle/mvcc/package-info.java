/** Tests the store against a naive reference model and against data written by real etcd. */
@NullMarked
package io.binnacle.mvcc;

import org.jspecify.annotations.NullMarked;
