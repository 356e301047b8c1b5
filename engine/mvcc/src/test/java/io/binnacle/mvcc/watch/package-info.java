/** Watch tests: a naive model of the events each watcher should receive, and tests of individual components. */
@NullMarked
package io.binnacle.mvcc.watch;

import org.jspecify.annotations.NullMarked;
