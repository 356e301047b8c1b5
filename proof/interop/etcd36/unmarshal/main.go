// Command unmarshal reports how etcd 3.6 decodes messages. Package records describes the protocol.
package main

import (
	"log"

	"binnacle/interop/records"
	"github.com/gogo/protobuf/proto"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// generated is the interface shared by gogo's generated messages.
type generated interface {
	proto.Message
	Marshal() ([]byte, error)
	Unmarshal([]byte) error
}

func blank(kind byte) generated {
	switch kind {
	case 'p':
		return &pb.PutRequest{}
	case 'r':
		return &pb.RangeRequest{}
	case 'd':
		return &pb.DeleteRangeRequest{}
	case 't':
		return &pb.TxnRequest{}
	case 'c':
		return &pb.CompactionRequest{}
	case 'w':
		return &pb.WatchRequest{}
	case 'g':
		return &pb.LeaseGrantRequest{}
	case 'u':
		return &pb.AuthUserAddRequest{}
	case 'm':
		return &pb.MemberAddRequest{}
	case 'e':
		return &pb.InternalRaftRequest{}
	}
	log.Fatalf("no message type %q", kind)
	return nil
}

// Decodes with the generated method, as the server does. Unknown fields are dropped only for re-encoding.
func decode(kind byte, record []byte) ([]byte, bool) {
	message := blank(kind)
	if err := message.Unmarshal(record); err != nil {
		return nil, false
	}
	proto.DiscardUnknown(message)
	again, err := message.Marshal()
	if err != nil {
		log.Fatal(err)
	}
	return again, true
}

func main() {
	records.Answer(decode)
}
