@NullMarked
package io.binnacle.base.json;

import org.jspecify.annotations.NullMarked;
