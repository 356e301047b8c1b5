#!/bin/bash
# --store-prefix /etcd on an S3 server that drops a key's leading slash, as SeaweedFS 4.18 does (imitated here). Either
# the backup fails, or the same flags find it again.
# shellcheck source=proof/cases/backup/.member
. "$(dirname "$0")/.member"
cat >"$d/s3.py" <<'PY'
import hashlib, http.server, re, sys, urllib.parse
objects = {}
class Store(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    def log_message(self, *_): pass
    def answer(self, status, body=b"", tag=b""):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("ETag", '"%s"' % hashlib.md5(tag or body).hexdigest())
        self.send_header("Last-Modified", self.date_time_string())
        self.end_headers()
        if self.command != "HEAD": self.wfile.write(body)
    def serve(self):
        path, _, query = self.path.partition("?")
        query = dict(urllib.parse.parse_qsl(query, keep_blank_values=True))
        key = re.sub("/+", "/", urllib.parse.unquote(path))[len("/bucket/"):]
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if "versioning" in query: return self.answer(200, b"<VersioningConfiguration/>")
        if not key:
            rows = "".join("<Contents><Key>%s</Key><Size>%d</Size><LastModified>2026-01-01T00:00:00.000Z</LastModified></Contents>" % (k, len(v))
                           for k, v in sorted(objects.items()) if k.startswith(query.get("prefix", "")) and k > query.get("start-after", ""))
            return self.answer(200, ("<ListBucketResult><IsTruncated>false</IsTruncated>%s</ListBucketResult>" % rows).encode())
        if self.command == "PUT":
            if key in objects and self.headers.get("If-None-Match"): return self.answer(412, b"<Error><Code>PreconditionFailed</Code></Error>")
            objects[key] = body
            return self.answer(200, tag=body)
        if self.command == "DELETE":
            objects.pop(key, None)
            return self.answer(204)
        if key in objects: return self.answer(200, objects[key])
        self.answer(404, b"<Error><Code>NoSuchKey</Code></Error>")
    do_GET = do_HEAD = do_PUT = do_DELETE = serve
http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Store).serve_forever()
PY
python3 "$d/s3.py" $((p+2)) & pids=$!
unset AWS_APPLICATION_CREDENTIALS AWS_APPLICATION_CREDENTIALS_JSON
export AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test AWS_REGION=us-east-1 AWS_S3_FORCE_PATH_STYLE=true
S="--storage-provider S3 --store-container bucket --store-endpoint-override http://127.0.0.1:$((p+2))"
member; put a 1
br snapshot --once $E $S --store-prefix plain && grep -q verified "$d/out" || broken "without a slash: $(last)"
br snapshot --once $E $S --store-prefix /etcd || { echo "right: the backup fails: $(last)"; exit 0; }
br restore $S --store-prefix /etcd --data-dir "$d/restored" || wrong "the backup exits with 0, and a restore with the same flags says $(last)"
echo "right: a backup under /etcd is found under /etcd"
