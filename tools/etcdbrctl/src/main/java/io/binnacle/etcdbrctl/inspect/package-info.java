/**
 * The commands that need nothing but a store: {@code list}, {@code show}, {@code status}, {@code prune}, {@code copy}
 * and {@code accept}. They run on the command's thread and never talk to a cluster.
 */
@NullMarked
package io.binnacle.etcdbrctl.inspect;

import org.jspecify.annotations.NullMarked;
