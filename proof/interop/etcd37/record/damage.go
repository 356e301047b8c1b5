package main

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/bbolt"
)

// stuckAfter is how long a member on a damaged directory may take to serve or to exit.
const stuckAfter = 12 * time.Second

var (
	base   string   // the kept directory that is damaged
	judges []string // the versions that start on it
)

// chooseBase names the files and places of a kept directory, which differ from one recording to the next.
func chooseBase(kept string, versions []string) {
	base, judges = kept, versions
	restore("m1", base)
	place := func(name string, offset int) { variables[name] = strconv.Itoa(offset) }
	for at, path := range must(filepath.Glob("m1/member/snap/*.snap")) {
		variables[fmt.Sprint("snap", at)] = strings.TrimPrefix(path, "m1/member/")
	}
	for at, path := range must(filepath.Glob("m1/member/wal/*.wal")) {
		variables[fmt.Sprint("wal", at)] = strings.TrimPrefix(path, "m1/member/")
		records, next := readSegment(path, object{})
		place(fmt.Sprint("end", at), next)
		entries, torn := 0, false
		for _, record := range slices.Backward(records) {
			offset := record["off"].(int)
			if record["type"] == "entry" {
				entries++
				place(fmt.Sprint("last", entries), offset)
				// The log's frames have a header of 8 bytes and up to 7 bytes of padding.
				if sector := (next - 9) / 512 * 512; !torn && sector > offset+8 {
					place("sector", sector)
					torn = true
				}
			}
			next = offset
		}
	}
	view("m1/member/snap/db", func(tx *bbolt.Tx) {
		place("root", int(tx.Cursor().Bucket().Root())*tx.DB().Info().PageSize)
		place("keyRoot", int(tx.Bucket([]byte("key")).Root())*tx.DB().Info().PageSize)
	})
}

// damage records what each judge does on the base after these edits.
func damage(name string, lines []string) {
	row := object{"name": name, "base": base}
	for _, version := range judges {
		restore("m1", base)
		edits := []object{}
		for _, line := range lines {
			edits = append(edits, edit(strings.Fields(line)))
		}
		row["edits"], row["etcd "+version] = edits, verdict(start("m1", version, nil))
	}
	lists["damage/server.json"] = append(lists["damage/server.json"], row)
}

// edit changes a file of the member, and returns the change in the form that the tests repeat.
func edit(words []string) object {
	row, path := object{"op": words[0], "file": "member/" + words[1]}, "m1/member/"+words[1]
	file := must(os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600))
	defer file.Close()
	switch words[0] {
	case "delete":
		check(os.Remove(path))
	case "truncate":
		row["length"] = number(words[2])
		check(file.Truncate(int64(number(words[2]))))
	case "create":
		row["bytes"] = words[2]
		must(file.Write(must(hex.DecodeString(words[2]))))
	case "copy":
		row["op"], row["copyOf"] = "create", "member/"+words[2]
		must(file.Write(must(os.ReadFile("m1/member/" + words[2]))))
	case "write":
		row["offset"], row["bytes"] = number(words[2]), words[3]
		must(file.WriteAt(must(hex.DecodeString(words[3])), int64(number(words[2]))))
	case "zero":
		from, to := number(words[2]), number(words[3])
		row["offset"], row["length"] = from, to-from
		must(file.WriteAt(make([]byte, to-from), int64(from)))
	case "xor":
		at, old := int64(number(words[2])), []byte{0}
		row["offset"], row["mask"] = at, 1
		must(file.ReadAt(old, at))
		must(file.WriteAt([]byte{old[0] ^ 1}, at))
	default:
		panic("there is no edit " + words[0])
	}
	return row
}

func verdict(member *process) object {
	row := object{"result": member.await(stuckAfter)}
	if row["result"] == "healthy" {
		var status struct{ Header struct{ Revision int64 } }
		check(json.Unmarshal([]byte(member.call("Maintenance.Status", "")), &status))
		row["revision"] = status.Header.Revision
	}
	end(member.name, true, nil)
	logged, printed, files := []json.RawMessage{}, []string{}, object{}
	for line := range strings.Lines(member.log()) {
		if json.Valid([]byte(line)) {
			logged = append(logged, json.RawMessage(line))
		} else {
			printed = append(printed, strings.TrimSpace(line))
		}
	}
	for _, path := range must(filepath.Glob("m1/member/*/*")) {
		files[strings.TrimPrefix(path, "m1/")] = must(os.Stat(path)).Size()
	}
	row["exit"] = member.command.ProcessState.ExitCode()
	row["log"], row["stderr"], row["filesAfter"] = logged, printed, files
	return row
}
