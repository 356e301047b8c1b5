// Command record plays scenarios with the real programs, and keeps the files that they write together with what etcd's
// own packages read in them. No code of Binnacle takes part. proof/interop/inputs/files/README.md describes the steps.
//
//	record PROGRAMS OUT SCENARIO…
//
// All paths are absolute. The first step that fails ends the recording.
package main

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"text/template"
	"time"
)

// patience bounds every wait. It is generous, to allow for a busy machine.
const patience = 90 * time.Second

type object = map[string]any

var (
	programs, out string
	scratch       string // the working directory
	variables     = map[string]string{}
	lists         = map[string][]any{} // the JSON files that grow by a row with each step
	wordPattern   = regexp.MustCompile("`[^`]*`" + `|"(\\.|[^"\\])*"|\S+`)
	placeholder   = regexp.MustCompile(`\$\{[^}]*}`)
)

func main() {
	programs, out = os.Args[1], os.Args[2]
	scratch = must(os.MkdirTemp("", "record"))
	defer os.RemoveAll(scratch)
	check(os.Chdir(scratch))
	defer endAll()
	variables["programs"], variables["out"] = programs, out
	for _, scenario := range os.Args[3:] {
		variables["inputs"] = filepath.Dir(scenario)
		for line := range strings.Lines(strings.ReplaceAll(expand(scenario), "\\\n", " ")) {
			if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
				play(scenario, line)
			}
		}
	}
	for name, rows := range lists {
		writeJSON(name, rows)
	}
}

// expand runs the scenario's template, which gives it loops and the versions of the programs.
func expand(scenario string) string {
	version := func(set string) string { return strings.Fields(run(programs+"/"+set+"/server", "--version"))[2] }
	functions := template.FuncMap{"bin": bin, "list": func(items ...any) []any { return items }}
	parsed := must(template.New(filepath.Base(scenario)).Funcs(functions).ParseFiles(scenario))
	var text strings.Builder
	check(parsed.Execute(&text, object{"New": version("etcd37"), "Old": version("etcd36")}))
	return text.String()
}

// bin is the directory of the programs of an etcd version.
func bin(version string) string {
	return programs + "/etcd" + strings.Join(strings.Split(version, ".")[:2], "")
}

func play(scenario, line string) {
	defer func() {
		if failure := recover(); failure != nil {
			log.Panicf("%s: %.300s: %v", scenario, line, failure)
		}
	}()
	words := wordPattern.FindAllString(line, -1)
	for at, word := range words {
		if word[0] == '"' || word[0] == '`' {
			word = must(strconv.Unquote(word))
		}
		words[at] = placeholder.ReplaceAllStringFunc(word, fill)
	}
	step(words[0], words[1:])
}

func fill(placeholder string) string {
	parts := strings.Split(placeholder[2:len(placeholder)-1], ":")
	switch parts[0] {
	case "url":
		return tapOf(parts[1]).URL
	case "fill":
		return strings.Repeat(parts[2], number(parts[1])/len(parts[2])+1)[:number(parts[1])]
	case "hex":
		return strconv.FormatUint(must(strconv.ParseUint(variables[parts[1]], 10, 64)), 16)
	case "varint":
		return string(binary.AppendUvarint(nil, must(strconv.ParseUint(variables[parts[1]], 10, 64))))
	}
	if variables[parts[0]] == "" {
		panic(placeholder + " has no value")
	}
	return variables[parts[0]]
}

// step returns the answer of a step that has one, and panics if the step fails.
func step(verb string, words []string) string {
	switch verb {
	case "call":
		return processes[words[0]].call(words[1], strings.Join(words[2:], " "))
	case "run":
		return run(words...)
	case "until":
		until(regexp.MustCompile(words[0]), words[1], words[2:])
	case "put":
		processes[words[0]].call("KV.Put", fmt.Sprintf("key:%q value:%q", words[1], words[2]))
	case "start":
		start(words[0], words[1], words[2:])
	case "spawn":
		spawn(words[0], words[1:])
	case "login":
		processes[words[0]].login(words[1], words[2])
	case "stop", "kill":
		end(words[0], verb == "kill", words[1:])
	case "clear":
		endAll()
	case "ask":
		ask(words[0], words[1])
	case "keep":
		keep(words[0], words[1])
	case "restore":
		restore(words[0], words[1])
	case "base":
		chooseBase(words[0], words[1:])
	case "damage":
		damage(words[0], words[1:])
	case "request":
		request(words[0], words[1], words[2], words[3], words[4], words[5:])
	case "traffic":
		traffic(words[0])
	case "ids":
		ids(words)
	case "bolt":
		boltFiles()
	case "kubernetes":
		prepareKubernetes()
	case "objects":
		objects(words[0])
	default:
		panic("there is no such step")
	}
	return ""
}

// until repeats a step until "ok ANSWER" or "failed REASON" matches. The pattern's named groups become variables.
func until(pattern *regexp.Regexp, verb string, words []string) {
	attempt := func() (said string) {
		defer func() {
			if failure := recover(); failure != nil {
				said = fmt.Sprint("failed ", failure)
			}
		}()
		return "ok " + step(verb, words)
	}
	for deadline := time.Now().Add(patience); ; time.Sleep(200 * time.Millisecond) {
		said := attempt()
		for at, group := range pattern.FindStringSubmatch(said) {
			variables[pattern.SubexpNames()[at]] = group
		}
		if pattern.MatchString(said) {
			return
		} else if time.Now().After(deadline) {
			panic(said)
		}
	}
}

// number adds up a sum such as 4096+16-1.
func number(sum string) (total int) {
	for _, term := range strings.Split(strings.ReplaceAll(sum, "-", "+-"), "+") {
		total += must(strconv.Atoi(term))
	}
	return total
}

// write makes a file of the recording, compressed if its name says so.
func write(name string, content []byte) {
	if strings.HasSuffix(name, ".gz") {
		var packed bytes.Buffer
		packer := gzip.NewWriter(&packed)
		must(packer.Write(content))
		check(packer.Close())
		content = packed.Bytes()
	}
	check(os.MkdirAll(filepath.Dir(filepath.Join(out, name)), 0o755))
	check(os.WriteFile(filepath.Join(out, name), content, 0o644))
}

func writeJSON(name string, document any) { write(name, must(json.Marshal(document))) }

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
