package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
)

// A process is a program in the background. Its name is also that of its log, its sockets and its data directory.
type process struct {
	name    string
	command *exec.Cmd
	exited  chan struct{}
	client  *clientv3.Client
}

var processes = map[string]*process{}

// start launches a member, which listens on Unix sockets. It only advertises the ports, so its ids never vary.
func start(name, version string, flags []string) *process {
	return spawn(name, append([]string{
		bin(version) + "/server", "--name=" + name, "--data-dir=" + name, "--bcrypt-cost=4",
		"--listen-client-urls=unix://" + name + ":2379", "--advertise-client-urls=http://127.0.0.1:12001",
		"--listen-peer-urls=unix://" + name + ":2380", "--initial-advertise-peer-urls=http://127.0.0.1:12002",
	}, flags...))
}

func spawn(name string, line []string) *process {
	p := &process{name: name, command: command(context.Background(), line), exited: make(chan struct{})}
	log := must(os.Create(name + ".log"))
	defer log.Close()
	p.command.Stdout, p.command.Stderr = log, log
	check(p.command.Start())
	go func() {
		p.command.Wait()
		close(p.exited)
	}()
	processes[name] = p
	return p
}

// run returns the output of a program, which must succeed.
func run(line ...string) string {
	limit, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	var complaint strings.Builder
	program := command(limit, line)
	program.Stderr = &complaint
	output, err := program.Output()
	if err != nil {
		panic(fmt.Sprint(err, ": ", complaint.String()))
	}
	return string(output)
}

// command keeps the user's settings, such as ETCD_NAME or ~/.kube, away from a program.
func command(limit context.Context, line []string) *exec.Cmd {
	program := exec.CommandContext(limit, line[0], line[1:]...)
	program.Env = []string{"HOME=" + must(os.Getwd()), "KUBECONFIG=kubeconfig"}
	return program
}

func (p *process) log() string { return string(must(os.ReadFile(p.name + ".log"))) }

// await says whether the member became "healthy", "exited" or is "stuck".
func (p *process) await(most time.Duration) string {
	for deadline := time.Now().Add(most); time.Now().Before(deadline); {
		select {
		case <-p.exited:
			return "exited"
		case <-time.After(20 * time.Millisecond):
			if strings.Contains(p.log(), "serving client traffic") {
				return "healthy"
			}
		}
	}
	return "stuck"
}

func (p *process) login(user, password string) {
	if state := p.await(patience); state != "healthy" {
		panic(p.name + " " + state + ":\n" + p.log())
	}
	p.logout()
	p.client = must(clientv3.New(clientv3.Config{Endpoints: []string{"unix://" + p.name + ":2379"},
		Username: user, Password: password, DialTimeout: patience, Logger: zap.NewNop()}))
}

func (p *process) logout() {
	if p.client != nil {
		p.client.Close()
	}
}

func (p *process) connected() *clientv3.Client {
	if p.client == nil {
		p.login("root", "rootpw")
	}
	return p.client
}

// call sends a request in protobuf's text format to a method such as KV.Put, and returns the response as JSON.
func (p *process) call(name, text string) string {
	found := must(protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName("etcdserverpb." + name)))
	method := found.(protoreflect.MethodDescriptor)
	request := must(protoregistry.GlobalTypes.FindMessageByName(method.Input().FullName())).New().Interface()
	response := must(protoregistry.GlobalTypes.FindMessageByName(method.Output().FullName())).New().Interface()
	check(prototext.Unmarshal([]byte(text), request))
	limit, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	path := "/etcdserverpb." + strings.Replace(name, ".", "/", 1)
	check(p.connected().ActiveConnection().Invoke(limit, path, request, response))
	return string(must(json.Marshal(response)))
}

// end stops or kills a process. For each name given, it keeps the member's last answers and its directory.
func end(name string, kill bool, keptAs []string) {
	p := processes[name]
	for _, kept := range keptAs {
		ask(name, kept)
	}
	p.logout()
	if kill {
		p.command.Process.Kill()
	} else {
		p.command.Process.Signal(syscall.SIGTERM)
	}
	select {
	case <-p.exited:
	case <-time.After(patience):
		panic(name + " does not end")
	}
	delete(processes, name)
	for _, kept := range keptAs {
		keep(name, kept)
	}
}

// endAll kills every process and empties the scratch directory.
func endAll() {
	for name := range processes {
		end(name, true, nil)
	}
	for _, entry := range must(os.ReadDir(scratch)) {
		check(os.RemoveAll(scratch + "/" + entry.Name()))
	}
}
