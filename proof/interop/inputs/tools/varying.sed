# Puts placeholders where the output of a recorded run varies, or shows the inner workings of a Go program.
# A range such as /^argv \["lock"/,$ limits a rule to the outputs of some cases.

# Log lines: times, places in the source, and the addresses of a connection.
s/[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]+(Z|[+-][0-9]{4})/{{ts}}/
s/"(caller|stacktrace)":"[^"]*"/"\1":"{{any}}"/g
s/^(\|\{\{ts\}\}\t[a-z]+\t)[^\t]+/\1{{any}}/
s/"args":\["[^"]*"/"args":["{{any}}"/
s/(endpoints:..0x)[0-9a-f]+/\1{{hex}}/
s/(LocalAddr: '127.0.0.1:)[0-9]+/\1{{int}}/

# The build, and the texts of Go's libraries.
s/^(\|(Git SHA|Go Version|Go OS.Arch|fetch error|Error: dns lookup errors): ).*/\1{{any}}/
s/(memberID:[^ ]+) {1,2}alarm/\1{{blanks}}alarm/g
s/(unsupported for type [^ ]+ \().*\)/\1{{any}})/
s/sha256 \[.*\], got \[.*\]/sha256 [{{any}}], got [{{any}}]/

# Durations, sizes, and the speed of the machine.
s/(took = |took":"|"took": "|\. took |"Took" : |(true|false) │ +)[0-9.]+(ns|µs|ms|s)/\1{{dur}}/g
s/("(size|current-db-size[a-z-]*)": ?")[0-9.]+ [kM]?B/\1{{size}}/g
s/("current-db-size[a-z-]*": )-?[0-9]+/\1{{int}}/g
/^argv \["check"/,$ {
  s/(revision |Throughput is )[0-9]+/\1{{int}}/
  s/(used : |took |Stddev is )-?[0-9]+[.][0-9]+/\1{{dec}}/
}

# The status of a member: its file, and the entries that it appends by itself.
s/("(dbSize|dbSizeInUse|raftIndex|raftAppliedIndex)":|"(DBSize|DBSizeInUse|RaftIndex|RaftAppliedIndex)" : )[0-9]+/\1{{int}}/g
s/[0-9.]+ kB(,| │) +[0-9.]+ kB\1 +[0-9]+%(.*(true|false)\1 +[0-9]+\1) +[0-9]+\1 +[0-9]+/{{size}}\1 {{size}}\1 {{int}}%\2 {{int}}\1 {{int}}/

# Several members: the elections so far, and which of them answers.
/^server (cluster3|learner)/,$ {
  s/("raft_term":|"raftTerm":|"RaftTerm" : )[0-9]+/\1{{int}}/g
  s/(false, )[0-9]+(, \{\{int)/\1{{int}}\2/
}
/^server cluster3/,$ {
  /^argv \["member"/,$ {
    s/("member_id":|"MemberID" : )\$\{id[123][.]dec\}/\1{{int}}/
    s/"member_id":"\$\{id[123]\}/"member_id":"{{hex}}/
  }
}

# The IDs of new members and leases, the time that a lease has left, and the keys that are named after a lease.
/^(argv |before etcdctl )\["member", ?"add"/,$ {
  s/"ID":"[0-9a-f]+"/"ID":"{{hex}}"/g
  s/^(\||\|Member |\|│ |\|"ID" : ) *[0-9a-f]{13,16}\b/\1{{hex16}}/
  s/("ID" ?: ?)[0-9]+/\1{{int}}/g
}
/^argv .*"lease","grant"/,$ {
  s/(lease |"ID" : )[0-9a-f]{16}\b/\1{{hex16}}/
  s/("ID" ?: ?)[0-9]+/\1{{int}}/
}
/^argv \["lease","timetolive"/,$ s/(remaining\(|"ttl":|"TTL" : )[0-9]{3}/\1{{int}}/
/^argv \["(lock|elect)"/,$ {
  s/\b([el]\/)[0-9a-f]{8,}/\1{{hex}}/
  s/("lease":|"Lease" : )[0-9]{8,}/\1{{int}}/
  s/"key":"[^"]{12,}"/"key":"{{b64}}"/
  s/^(\|\\x6c\\x2f).+/\1{{any}}/
  s/(6c2f)(3[0-9]|6[1-6])+(10021802200130).*(2001)$/\1{{any}}\3{{any}}\4/
}

# What a Go program says about itself: a progress bar, failed attempts to connect, its libraries' logs, and stacks.
/^\|PASS/,$ {
  /^stderr/,$ {
    /^stderr/!d
    s/.*/stderr noeol\n|{{any}}/
  }
}
/^stderr/,$ {
  s/^\|.*retrying of unary invoker failed.*code = DeadlineExceeded.*/|{{lines}}/
  s/^\|(stty: |\{\{ts\}\}\t[a-z]+\t\{\{any\}\}\t[^ ]+[.]go:[0-9]+\t|[a-z.]+\/.*[.]|(main|runtime)[.]|\t\/).*/|{{lines}}/
  s/^\|(panic: )assertion failed.*|^\|(unexpected fault).*/|\1\2{{any}}/
  /^\|(panic: |fatal error: |unexpected fault|[0-9\/]{10} [0-9:]{8} )/,$ {
    /^\|(panic: |fatal error: all|unexpected fault)/!s/.*/|{{lines}}/
  }
}

# Of several {{lines}} in a row, one is enough. The hold space has the previous line.
G
/^(\|\{\{lines\}\})\n\1$/d
s/\n[^\n]*$//
h
