// Package records implements the request loop of the unmarshal commands.
package records

import (
	"bufio"
	"encoding/binary"
	"io"
	"log"
	"os"
)

var messageTypes = map[byte]string{
	'p': "PutRequest",
	'r': "RangeRequest",
	'd': "DeleteRangeRequest",
	't': "TxnRequest",
	'c': "CompactionRequest",
	'w': "WatchRequest",
	'g': "LeaseGrantRequest",
	'u': "AuthUserAddRequest",
	'm': "MemberAddRequest",
	'e': "InternalRaftRequest",
}

// Decoder reports whether a message of the named type can be decoded, and re-encodes it without unknown fields.
type Decoder func(name string, record []byte) (again []byte, ok bool)

// Answer reads records from standard input until EOF: a one-byte message type, a four-byte big-endian length and the
// message. For each it writes a status byte (1 if decoded, otherwise 0), a four-byte length and the re-encoded message.
func Answer(decode Decoder) {
	in := bufio.NewReaderSize(os.Stdin, 1<<20)
	out := bufio.NewWriterSize(os.Stdout, 1<<20)
	for {
		var head [5]byte
		if _, err := io.ReadFull(in, head[:]); err == io.EOF {
			break
		} else if err != nil {
			log.Fatal(err)
		}
		record := make([]byte, binary.BigEndian.Uint32(head[1:]))
		if _, err := io.ReadFull(in, record); err != nil {
			log.Fatal(err)
		}
		name, known := messageTypes[head[0]]
		if !known {
			log.Fatalf("no message type %q", head[0])
		}
		answer := []byte{0}
		again, ok := decode("etcdserverpb."+name, record)
		if ok {
			answer[0] = 1
		}
		answer = binary.BigEndian.AppendUint32(answer, uint32(len(again)))
		if _, err := out.Write(append(answer, again...)); err != nil {
			log.Fatal(err)
		}
	}
	if err := out.Flush(); err != nil {
		log.Fatal(err)
	}
}
