/**
 * Basic types shared by several modules: immutable bytes, invariant checks, the resumable CRC-32C, and etcd-style JSON
 * strings.
 *
 * <p>Nothing here uses a thread, a clock or a file, or depends on another module.
 */
@NullMarked
package io.binnacle.base;

import org.jspecify.annotations.NullMarked;
