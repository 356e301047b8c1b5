package main

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"time"
)

// An exchange is a stream that a member sent in a response, or a snapshot that it sent in a request.
type exchange struct {
	request *http.Request
	version string
	body    bytes.Buffer
}

var (
	taps      = map[string]*httptest.Server{}
	exchanges []*exchange
	tapping   sync.Mutex // guards exchanges while the taps serve
)

// tapOf is the proxy through which the other members reach a member.
func tapOf(member string) *httptest.Server {
	if taps[member] == nil {
		dial := func(context.Context, string, string) (net.Conn, error) { return net.Dial("unix", member+":2380") }
		taps[member] = httptest.NewServer(&httputil.ReverseProxy{
			Transport: &http.Transport{DialContext: dial}, FlushInterval: -1, ErrorLog: log.New(io.Discard, "", 0),
			Rewrite: func(call *httputil.ProxyRequest) {
				call.SetURL(&url.URL{Scheme: "http", Host: member})
				if call.In.URL.Path == "/raft/snapshot" {
					whole := must(io.ReadAll(call.Out.Body))
					call.Out.Body = io.NopCloser(bytes.NewReader(whole))
					overhear(call.In, "").Write(whole)
				}
			},
			ModifyResponse: func(response *http.Response) error {
				if strings.HasPrefix(response.Request.URL.Path, "/raft/stream/") && response.StatusCode == 200 {
					heard := overhear(response.Request, response.Header.Get("X-Server-Version"))
					response.Body = struct {
						io.Reader
						io.Closer
					}{io.TeeReader(response.Body, heard), response.Body}
				}
				return nil
			}})
	}
	return taps[member]
}

func overhear(request *http.Request, version string) *bytes.Buffer {
	tapping.Lock()
	defer tapping.Unlock()
	exchanges = append(exchanges, &exchange{request: request, version: version})
	return &exchanges[len(exchanges)-1].body
}

// traffic closes the taps and keeps what went through them. The members have ended.
func traffic(kept string) {
	for _, tap := range taps {
		tap.Close()
	}
	var streams []object
	for at, heard := range exchanges {
		path := heard.request.URL.Path
		if path == "/raft/snapshot" {
			write(fmt.Sprintf("peer/%s/snapshot-conn%d-body.bin.gz", kept, at), heard.body.Bytes())
			continue
		}
		streams = append(streams, object{"conn": at, "request": "GET " + path,
			"requestHeaders":  [][]string{{"X-Raft-To", heard.request.Header.Get("X-Raft-To")}},
			"responseHeaders": [][]string{{"X-Server-Version", heard.version}},
			"frames":          frames(heard.body.Bytes(), strings.Contains(path, "/msgapp/"))})
	}
	writeJSON("peer/"+kept+"/exchanges.json.gz", streams)
	taps, exchanges = map[string]*httptest.Server{}, nil
}

// frames cuts a stream at the ends of its frames, and drops a last one that the end of the connection tore.
func frames(stream []byte, appends bool) []object {
	whole := []object{}
	for at := 0; at < len(stream); {
		from := at
		next := func() int {
			if at += 8; at > len(stream) {
				return 0
			}
			return int(binary.BigEndian.Uint64(stream[at-8:]))
		}
		skip := func(length int) { at += length }
		if appends {
			skip(1)
		}
		if !appends || stream[from] == 2 { // a whole message
			skip(next())
		} else if stream[from] == 1 { // entries, and the commit index
			for range next() {
				skip(next())
			}
			skip(8)
		}
		if at <= len(stream) {
			whole = append(whole, object{"hex": hex.EncodeToString(stream[from:at])})
		}
	}
	return whole
}

// request sends one request to a member's peer port, and keeps it with the response as they were on the wire.
func request(kept, member, name, target, body string, headers []string) {
	if strings.HasPrefix(target, "POST") || body != "" {
		headers = append(headers, fmt.Sprint("Content-Length: ", len(body)))
	}
	lines := append([]string{target + " HTTP/1.1", "Host: 127.0.0.1", "Connection: close"}, headers...)
	sent := []byte(strings.Join(lines, "\r\n") + "\r\n\r\n" + body)
	connection := must(net.Dial("unix", member+":2380"))
	defer connection.Close()
	check(connection.SetDeadline(time.Now().Add(patience)))
	must(connection.Write(sent))
	file := "peer/" + kept + "/direct-requests.json"
	lists[file] = append(lists[file],
		object{"name": name, "request": latin1(sent), "response": latin1(must(io.ReadAll(connection)))})
}

func latin1(content []byte) (text string) {
	for _, one := range content {
		text += string(rune(one))
	}
	return text
}
