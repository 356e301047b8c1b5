/** Tests of the index in isolation. */
@NullMarked
package io.binnacle.mvcc.index;

import org.jspecify.annotations.NullMarked;
