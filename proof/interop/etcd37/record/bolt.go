package main

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"

	"go.etcd.io/bbolt"
)

// A trace is a series of random transactions on one bucket of a new file.
type trace struct {
	name              string
	options           bbolt.Options
	transactions, ops int // a transaction has up to this many operations
	fill              float64
	ascending         bool // keys grow, as revisions do, and the oldest are deleted
	readers           bool // read transactions keep pages from being reused
}

// boltFiles records the traces that TraceTest repeats with the same options, and a file with a long freelist.
func boltFiles() {
	mapped := bbolt.Options{PageSize: 4096, NoFreelistSync: true, InitialMmapSize: 8 << 20} // readers block a remap
	for _, t := range []trace{
		{"append", bbolt.Options{PageSize: 4096, NoFreelistSync: true}, 210, 6, 0.9, true, false},
		{"small-pages", bbolt.Options{PageSize: 1024}, 210, 6, 0.9, true, false},
		{"fill", bbolt.Options{PageSize: 4096, NoFreelistSync: true}, 2, 4000, 0.5, false, false},
		{"random", bbolt.Options{PageSize: 4096}, 300, 7, 0.5, false, false},
		{"readers", mapped, 300, 7, 0.5, false, true},
	} {
		t.record()
	}
	db := must(bbolt.Open("freelist.db", 0o600, &bbolt.Options{PageSize: 1024, NoSync: true}))
	check(db.Update(func(tx *bbolt.Tx) error {
		return must(tx.CreateBucket([]byte("key"))).Put([]byte("large"), make([]byte, 66_000*1024))
	}))
	check(db.Update(func(tx *bbolt.Tx) error { return tx.Bucket([]byte("key")).Delete([]byte("large")) }))
	check(db.Close())
	write("bolt/freelist-65535.db.gz", must(os.ReadFile("freelist.db")))
}

func (t trace) record() {
	t.options.NoSync = true
	db := must(bbolt.Open(t.name, 0o600, &t.options))
	defer db.Close()
	random, steps := rand.New(rand.NewPCG(1, 1)), []object{t.state([][]any{{"open"}})}
	var keys [][]byte
	var reader *bbolt.Tx
	for round := range t.transactions {
		tx, ops := must(db.Begin(true)), [][]any{{"begin", t.fill}}
		bucket := must(tx.CreateBucketIfNotExists([]byte("key")))
		bucket.FillPercent = t.fill
		// bbolt merges the nodes that deletions left small in the order of a Go map. One deletion leaves it no choice.
		deletion := random.IntN(t.ops / 2)
		for op := range 1 + random.IntN(t.ops) {
			key, victim := fmt.Append(nil, random.IntN(20_000)), random.IntN(max(len(keys), 1))
			if t.ascending {
				key, victim = fmt.Appendf(nil, "%05d_%03d", round, op), 0
			}
			if len(keys) > 0 && op == deletion {
				ops = append(ops, []any{"delete", hex.EncodeToString(keys[victim])})
				check(bucket.Delete(keys[victim]))
				keys = slices.Delete(keys, victim, victim+1)
				continue
			}
			value, first := make([]byte, random.IntN(300)), random.IntN(256)
			if random.IntN(20) == 0 {
				value = make([]byte, random.IntN(20_000)) // overflow pages
			}
			for at := range value {
				value[at] = byte(first + 7*at)
			}
			ops, keys = append(ops, []any{"put", hex.EncodeToString(key), len(value), first}), append(keys, key)
			check(bucket.Put(key, value))
		}
		check(tx.Commit())
		if t.readers && round%20 == 2 {
			ops, reader = append(ops, []any{"open reader", 1}), must(db.Begin(false))
		} else if t.readers && round%20 == 17 {
			ops = append(ops, []any{"close reader", 1})
			check(reader.Rollback())
		}
		steps = append(steps, t.state(ops))
	}
	writeJSON("bolt/"+t.name+".json", steps)
	write("bolt/"+t.name+".db", must(os.ReadFile(t.name)))
}

// state describes the file after these operations, from the newer of its two meta pages.
func (t trace) state(ops [][]any) object {
	file, page := must(os.ReadFile(t.name)), t.options.PageSize
	meta, field := file, binary.LittleEndian.Uint64
	if field(file[page+64:]) > field(meta[64:]) {
		meta = file[page:]
	}
	return object{"ops": ops, "root": field(meta[32:]), "freelist": field(meta[48:]), "hwm": field(meta[56:]),
		"txid": field(meta[64:]), "fileSize": len(file),
		"sha256OfFirstHwmPages": sum(file[:int(field(meta[56:]))*page])}
}
