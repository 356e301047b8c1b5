/**
 * The key index: tracks the revisions of each key, without their values.
 *
 * <p>Entry points: {@link io.binnacle.mvcc.index.KeyIndex} for the single writer and
 * {@link io.binnacle.mvcc.index.IndexView} for readers. The index is a copy-on-write B+tree. A view is the root at one
 * point in time and stays valid and unchanged indefinitely; between two views, the writer copies a node once and then
 * modifies its own copy.
 *
 * <p>Threading: the writer is owned by the apply thread; once safely published, views may be read by any number of
 * threads. This package knows nothing about storage, transactions or requests.
 */
@NullMarked
package io.binnacle.mvcc.index;

import org.jspecify.annotations.NullMarked;
