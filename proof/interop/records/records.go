// Package records is the loop of the programs that tell what a decoder makes of encoded messages.
package records

import (
	"bufio"
	"encoding/binary"
	"io"
	"log"
	"os"
)

// Decoder tells whether it can decode a message of the kind, and encodes it anew without unknown fields.
type Decoder func(kind byte, record []byte) (again []byte, ok bool)

// Answer reads records from standard input: one byte that names the message type, four bytes of length (big-endian), the
// message. For each it writes one byte, 1 if the message could be decoded and 0 if not, four bytes of length, and the
// message encoded anew. It ends at the end of its input.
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
		answer := []byte{0}
		again, ok := decode(head[0], record)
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
