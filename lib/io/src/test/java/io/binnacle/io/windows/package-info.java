/** A file system with Windows' rules on top of this machine's, for tests. Start at {@code WindowsFiles}. */
@NullMarked
package io.binnacle.io.windows;

import org.jspecify.annotations.NullMarked;
