// Command unmarshal reports how etcd 3.7 decodes messages. Package records describes the protocol.
package main

import (
	"log"

	"binnacle/interop/records"
	_ "go.etcd.io/etcd/api/v3/etcdserverpb" // registers the messages
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
)

// Decodes as the server does, keeping unknown fields. They are dropped only for re-encoding.
func decode(name string, record []byte) ([]byte, bool) {
	kind, err := protoregistry.GlobalTypes.FindMessageByName(protoreflect.FullName(name))
	if err != nil {
		log.Fatal(err)
	}
	if err := proto.Unmarshal(record, kind.New().Interface()); err != nil {
		return nil, false
	}
	known := kind.New().Interface()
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
