package e2e_test

import (
	"fmt"
	"net/http"
	"os"
	"strconv"
	"strings"
)

// memoryUse is a sample of a node's memory, in MB.
type memoryUse struct {
	anonymous, shared, files int // resident, according to the kernel
	heapInUse, heapFree      int // parts of anonymous: the Go heap's objects, and free pages that Go has not released
}

// owned returns the memory that only the node can release. It excludes mapped files, such as the binary, whose pages
// the kernel loads and evicts at will.
func (m memoryUse) owned() int { return m.anonymous + m.shared }

// String implements fmt.Stringer.
func (m memoryUse) String() string {
	return fmt.Sprintf("%d MB (Go heap with garbage %d, free Go heap %d, engines and runtime %d, shared %d) and %d MB of mapped files",
		m.owned(), m.heapInUse, m.heapFree, m.anonymous-m.heapInUse-m.heapFree, m.shared, m.files)
}

// memory returns the kernel's figures for the process. It sends no request, so an idle node stays idle.
func (p *process) memory() memoryUse {
	p.t.Helper()
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", p.running.Pid()))
	if err != nil {
		p.t.Fatal(err)
	}
	mb := func(name string) int { return p.numberAfter(status, name) >> 10 }
	return memoryUse{anonymous: mb("RssAnon:"), shared: mb("RssShmem:"), files: mb("RssFile:")}
}

// memoryWithHeap is like memory, and adds the figures of the Go heap from the node's metrics.
func (p *process) memoryWithHeap() memoryUse {
	p.t.Helper()
	m := p.memory()
	code, metrics, err := p.call(http.MethodGet, "/metrics", nil)
	if err != nil || code != http.StatusOK {
		p.t.Fatalf("read the metrics: %d %v", code, err)
	}
	mb := func(name string) int { return p.numberAfter(metrics, "go_memstats_heap_"+name+"_bytes") >> 20 }
	m.heapInUse, m.heapFree = mb("inuse"), mb("idle")-mb("released")
	return m
}

// numberAfter returns the number in the line of text that begins with name.
func (p *process) numberAfter(text []byte, name string) int {
	p.t.Helper()
	for line := range strings.Lines(string(text)) {
		if fields := strings.Fields(line); len(fields) > 1 && fields[0] == name {
			n, err := strconv.ParseFloat(fields[1], 64)
			if err != nil {
				p.t.Fatal(err)
			}
			return int(n)
		}
	}
	p.t.Fatalf("no line begins with %s", name)
	return 0
}
