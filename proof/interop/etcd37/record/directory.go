package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"strings"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/client/pkg/v3/fileutil"
	"go.etcd.io/etcd/client/pkg/v3/types"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/pkg/v3/traceutil"
	"go.etcd.io/etcd/server/v3/etcdserver/api/membership"
	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
	"go.etcd.io/etcd/server/v3/lease"
	"go.etcd.io/etcd/server/v3/storage/backend"
	"go.etcd.io/etcd/server/v3/storage/mvcc"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"
)

// wholeBytesMax is the length above which a value is recorded as its hash.
const wholeBytesMax = 4096

var manifests = map[string]object{}

// note adds facts to the manifest of a kept directory.
func note(kept string, facts object) {
	maps.Copy(facts, manifests[kept])
	manifests[kept] = facts
	writeJSON("data/"+kept+"/manifest.json", facts)
}

// ask notes the revision and the keys that a running member serves.
func ask(member, kept string) {
	limit, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	all := must(processes[member].connected().Get(limit, "", clientv3.WithPrefix(), clientv3.WithSerializable()))
	live := []object{}
	for _, pair := range all.Kvs {
		row := object{"key": hex.EncodeToString(pair.Key),
			"create": pair.CreateRevision, "mod": pair.ModRevision, "version": pair.Version}
		if len(pair.Value) > wholeBytesMax {
			row["valueSha256"], row["valueLength"] = sum(pair.Value), len(pair.Value)
		} else {
			row["value"] = hex.EncodeToString(pair.Value)
		}
		if pair.Lease != 0 {
			row["lease"] = fmt.Sprintf("%016x", pair.Lease)
		}
		live = append(live, row)
	}
	note(kept, object{"revision": all.Header.Revision, "live": live})
}

// keep copies the directory of a stopped member without its files' trailing zeros, and notes what is in it.
func keep(member, kept string) {
	var files, segments, snaps []object
	facts := object{}
	for _, path := range must(filepath.Glob(member + "/member/*/*")) {
		content, inside := must(os.ReadFile(path)), strings.TrimPrefix(path, member+"/")
		used := (len(bytes.TrimRight(content, "\x00")) + 4095) / 4096 * 4096
		write("data/"+kept+"/files/"+inside, content[:min(used, len(content))])
		mode := fmt.Sprintf("%o", must(os.Stat(path)).Mode().Perm())
		files = append(files, object{"path": inside, "length": len(content), "mode": mode})
		switch filepath.Ext(path) {
		case ".wal":
			records, end := readSegment(path, facts)
			segments = append(segments,
				object{"name": filepath.Base(path), "length": len(content), "endOffset": end, "records": records})
		case ".snap":
			read := must(snap.Read(zap.NewNop(), path))
			snaps = append(snaps,
				object{"name": filepath.Base(path), "metadata": read.Metadata, "v2": json.RawMessage(read.Data)})
		}
	}
	facts["files"] = files
	writeJSON("data/"+kept+"/wal.json", segments)
	if snaps != nil {
		writeJSON("data/"+kept+"/snap.json", snaps)
	}
	view(member+"/member/snap/db", func(tx *bbolt.Tx) {
		writeJSON("data/"+kept+"/db.json", object{"txid": tx.ID(), "size": tx.Size(), "buckets": readBuckets(tx)})
		readMembership(tx, facts)
	})
	readHashes(member+"/member/snap/db", facts)
	note(kept, facts)
}

// restore replaces a member's directory by a kept one.
func restore(member, kept string) {
	check(os.RemoveAll(member))
	for _, file := range manifests[kept]["files"].([]object) {
		path := filepath.Join(member, file["path"].(string))
		content := must(os.ReadFile(filepath.Join(out, "data", kept, "files", file["path"].(string))))
		check(os.MkdirAll(filepath.Dir(path), 0o700))
		check(os.WriteFile(path, content, 0o600))
		check(os.Truncate(path, int64(file["length"].(int))))
	}
}

// readSegment returns the records of a log file and the offset behind them. It adds the ids and the state to facts.
func readSegment(path string, facts object) (records []object, end int) {
	file := must(os.Open(path))
	defer file.Close()
	decoder := wal.NewDecoder(fileutil.NewFileReader(file))
	for {
		record, offset := &walpb.Record{}, int(decoder.LastOffset())
		err := decoder.Decode(record)
		if errors.Is(err, io.EOF) {
			return records, offset
		}
		check(err)
		kind := []string{"metadata", "entry", "state", "crc", "snapshot"}[record.GetType()-wal.MetadataType]
		row := object{"off": offset, "type": kind, "crc": record.GetCrc()}
		if record.Data != nil {
			row["data"] = blob(record.Data)
		}
		switch kind {
		case "crc":
			decoder.UpdateCRC(record.GetCrc())
		case "entry":
			entry := wal.MustUnmarshalEntry(record.Data)
			row["entry"] = object{"index": entry.GetIndex(), "data": blob(entry.Data)}
		case "state":
			facts["lastHardState"] = wal.MustUnmarshalState(record.Data)
		case "metadata":
			ids := &etcdserverpb.Metadata{}
			check(proto.Unmarshal(record.Data, ids))
			facts["memberId"] = types.ID(ids.GetNodeID()).String()
			facts["clusterId"] = types.ID(ids.GetClusterID()).String()
		}
		records = append(records, row)
	}
}

func view(path string, read func(*bbolt.Tx)) {
	db := must(bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true, Timeout: patience}))
	defer db.Close()
	tx := must(db.Begin(false))
	defer tx.Rollback()
	read(tx)
}

// each visits the pairs of a bucket in order.
func each(tx *bbolt.Tx, bucket string, visit func(key, value []byte)) {
	cursor := tx.Bucket([]byte(bucket)).Cursor()
	for key, value := cursor.First(); key != nil; key, value = cursor.Next() {
		visit(key, value)
	}
}

func readBuckets(tx *bbolt.Tx) (buckets []object) {
	check(tx.ForEach(func(name []byte, bucket *bbolt.Bucket) error {
		stats, digest, pairs := bucket.Stats(), sha256.New(), [][]any{}
		each(tx, string(name), func(key, value []byte) {
			digest.Write(key)
			digest.Write(value)
			pairs = append(pairs, []any{hex.EncodeToString(key), blob(value)})
		})
		buckets = append(buckets, object{
			"name": string(name), "pairs": pairs, "sha256OfPairs": hex.EncodeToString(digest.Sum(nil)),
			"keys": stats.KeyN, "inline": bucket.Root() == 0, "depth": stats.Depth,
			"leafPages": stats.LeafPageN, "leafOverflow": stats.LeafOverflowN, "leafInuse": stats.LeafInuse,
			"branchPages": stats.BranchPageN, "branchInuse": stats.BranchInuse})
		return nil
	}))
	return buckets
}

func readMembership(tx *bbolt.Tx, facts object) {
	var members []json.RawMessage
	var removed []string
	each(tx, "members", func(_, member []byte) { members = append(members, bytes.Clone(member)) })
	each(tx, "members_removed", func(id, _ []byte) { removed = append(removed, string(id)) })
	meta := tx.Bucket([]byte("meta"))
	facts["members"], facts["removedMembers"] = members, removed
	facts["confState"] = json.RawMessage(bytes.Clone(meta.Get([]byte("confState"))))
	facts["consistentIndex"] = binary.BigEndian.Uint64(meta.Get([]byte("consistent_index")))
}

// readHashes adds the hash of every revision. It opens a copy, since a store finishes an interrupted compaction.
func readHashes(path string, facts object) {
	check(os.WriteFile("copy.db", must(os.ReadFile(path)), 0o600))
	file := backend.NewDefaultBackend(zap.NewNop(), "copy.db")
	defer file.Close()
	store := mvcc.NewStore(zap.NewNop(), file, &lease.FakeLessor{}, mvcc.StoreConfig{})
	defer store.Close()
	finished, _ := store.Compact(traceutil.TODO(), -1) // refused, once the earlier compactions have ended
	<-finished
	var hashes []object
	for revision := max(store.FirstRev(), 1); revision <= store.Rev(); revision++ {
		hash, _, err := store.HashStorage().HashByRev(revision)
		check(err)
		hashes = append(hashes, object{"rev": revision, "hash": hash.Hash, "compactRevision": hash.CompactRevision})
	}
	facts["currentRevision"], facts["compactRevision"] = store.Rev(), store.FirstRev()
	facts["hashKV"], facts["hashKVLatest"] = hashes, hashes[len(hashes)-1]
}

// ids records the ids that etcd derives from pairs of a token and an initial cluster.
func ids(pairs []string) {
	var vectors []object
	for ; len(pairs) > 0; pairs = pairs[2:] {
		cluster := must(membership.NewClusterFromURLsMap(zap.NewNop(), pairs[0], must(types.NewURLsMap(pairs[1]))))
		var members []object
		for _, member := range cluster.Members() {
			members = append(members, object{"id": member.ID.String(), "peerURLs": member.PeerURLs})
		}
		vectors = append(vectors, object{"token": pairs[0], "clusterId": cluster.ID().String(), "members": members})
	}
	writeJSON("ids.json", object{"vectors": vectors})
}

func blob(content []byte) any {
	if len(content) > wholeBytesMax {
		return object{"len": len(content), "sha256": sum(content)}
	}
	return hex.EncodeToString(content)
}

func sum(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }
