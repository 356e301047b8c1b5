// Command unmarshal reports how etcd 3.7 decodes messages. Package records describes the protocol.
package main

import (
	"log"

	"binnacle/interop/records"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
)

func blank(kind byte) proto.Message {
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

// Decodes as the server does, keeping unknown fields. They are dropped only for re-encoding.
func decode(kind byte, record []byte) ([]byte, bool) {
	if err := proto.Unmarshal(record, blank(kind)); err != nil {
		return nil, false
	}
	known := blank(kind)
	if err := (proto.UnmarshalOptions{DiscardUnknown: true}).Unmarshal(record, known); err != nil {
		log.Fatal(err)
	}
	again, err := (proto.MarshalOptions{Deterministic: true}).Marshal(known)
	if err != nil {
		log.Fatal(err)
	}
	return again, true
}

func main() {
	records.Answer(decode)
}
