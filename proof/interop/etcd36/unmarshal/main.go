// Command unmarshal tells what etcd 3.6's own decoder makes of encoded messages.
// How it is asked is told in package records.
package main

import (
	"log"

	"binnacle/interop/records"
	"github.com/gogo/protobuf/proto"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// generated is what gogo's generated messages have in common.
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

// As the server decodes: the generated method. Unknown fields are dropped for the second encoding alone.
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
