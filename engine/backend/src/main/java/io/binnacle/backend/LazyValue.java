package io.binnacle.backend;

import io.binnacle.base.Bytes;

/** An immutable value that is made each time it is read, because that takes less memory than keeping it. */
public interface LazyValue {

    Bytes bytes();

    /** The length of {@link #bytes}. */
    int length();
}
