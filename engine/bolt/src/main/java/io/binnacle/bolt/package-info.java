/**
 * The bbolt file: a copy-on-write B+tree of buckets in fixed-size pages, read through pinned snapshots and written by
 * one transaction at a time. The layout and the writer's decisions match bbolt's, so its tools can read our files. Our
 * pages also have a {@link io.binnacle.bolt.Checksum}. Without it, and with the array freelist and a single bucket, the
 * files are byte-identical.
 *
 * <p>Entry point: {@link io.binnacle.bolt.BoltFile}. Snapshots may be taken and read on any thread; the writer is used
 * by one thread at a time. Pages are never modified in place: a transaction writes new pages, syncs, writes the other
 * meta page, and syncs again. The pages it replaced are reused once no snapshot can reach them.
 *
 * <pre>
 * file    meta 0 | meta 1 | page 2 | page 3 | ...          page n starts at n * pageSize
 * page    u64 id | u16 flags | u16 count | u32 overflow | elements | checksum | keys and values
 * branch  u32 pos | u32 keySize | u64 child                pos counts from the start of its element
 * leaf    u32 flags | u32 pos | u32 keySize | u32 valueSize
 * </pre>
 *
 * <p>Bucket contents are opaque here; the package knows nothing about revisions, leases or consensus.
 */
@NullMarked
package io.binnacle.bolt;

import org.jspecify.annotations.NullMarked;
