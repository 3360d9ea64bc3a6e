package e2e_test

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/e2e/nodetest/promise"
)

// The tests in this file, and those of the same name in cmd/recto, compare the public interface with its record.

// TestPromise_Calls checks the API's operations and their permissions, parameters, requests and responses.
func TestPromise_Calls(t *testing.T) {
	t.Parallel()
	p := newProcess(t)
	p.start()
	p.ready()
	_, raw, err := p.call(http.MethodGet, "/api/v1/openapi.json", nil)
	if err != nil {
		t.Fatal(err)
	}
	spec, err := openapi3.NewLoader().LoadFromData(raw)
	if err != nil {
		t.Fatal(err)
	}
	var have []string
	say := func(words ...string) { have = append(have, strings.Join(words, " ")) }
	for path, item := range spec.Paths.Map() {
		for method, op := range item.Operations() {
			call := method + " " + path
			permission := op.Description[strings.LastIndex(op.Description, "\n")+1:] // the last line
			say(call, strings.ToLower(permission))
			say(call, "is named", op.OperationID) // generated clients name their methods after the ID
			for _, x := range op.Parameters {
				have = append(have, describeSchema(call+" parameter "+x.Value.Name, x.Value.Schema)...)
			}
			if op.RequestBody != nil {
				for media, m := range op.RequestBody.Value.Content {
					have = append(have, describeSchema(call+" takes "+media, m.Schema)...)
				}
			}
			for status, r := range op.Responses.Map() {
				say(call, "answers", status)
				for media, m := range r.Value.Content {
					have = append(have, describeSchema(call+" answers "+status+" "+media, m.Schema)...)
				}
			}
		}
	}
	for name, schema := range spec.Components.Schemas {
		have = append(have, describeContents(name, schema)...)
		required := slices.Sorted(slices.Values(schema.Value.Required))
		say(name, "requires", "["+strings.Join(required, ",")+"]") // one more breaks who sends without it
	}
	shows := promise.Shows(promise.ManualCode(t, "../.."))
	promise.CheckShown(t, "testdata/promise/calls.txt", have, func(line string) bool {
		return shows(strings.Join(namesInCall(line), " "))
	})
}

var (
	callPattern = regexp.MustCompile(`^[A-Z]+ /\S*|\w+/vnd\S*`) // its dots precede no members
	namePattern = regexp.MustCompile(`(?:[.,[]|parameter |may be ")([\w-]+)`)
)

// namesInCall returns the parameters, members and values in a line of calls.txt.
func namesInCall(line string) (names []string) {
	for _, m := range namePattern.FindAllStringSubmatch(callPattern.ReplaceAllString(line, ""), -1) {
		names = append(names, m[1])
	}
	return names
}

// describeSchema returns a line with the type of the value at path, followed by the lines of describeContents.
func describeSchema(path string, s *openapi3.SchemaRef) []string {
	return append([]string{path + " " + shape(s)}, describeContents(path, s)...)
}

// describeContents returns a line for each allowed value and each member, at any depth, of the value at path. It does
// not follow references, because a named schema is recorded under its own name.
func describeContents(path string, s *openapi3.SchemaRef) (lines []string) {
	if s == nil || s.Value == nil || s.Ref != "" {
		return nil
	}
	for _, value := range s.Value.Enum {
		lines = append(lines, fmt.Sprintf("%s may be %q", path, value))
	}
	for name, member := range s.Value.Properties {
		lines = append(lines, describeSchema(path+"."+name, member)...)
	}
	if values := s.Value.AdditionalProperties.Schema; values != nil {
		lines = append(lines, describeSchema(path+".*", values)...)
	}
	return append(lines, describeContents(path, s.Value.Items)...)
}

// shape is the form of a value in a word.
func shape(s *openapi3.SchemaRef) string {
	switch {
	case s == nil || s.Value == nil:
		return "any"
	case s.Ref != "":
		return s.Ref[strings.LastIndex(s.Ref, "/")+1:]
	case s.Value.Type.Is(openapi3.TypeArray):
		return "[]" + shape(s.Value.Items)
	case s.Value.Type == nil:
		return "any"
	}
	return strings.Join(s.Value.Type.Slice(), "|")
}

// servedSeries lists the series that a node serves once it has a document, a webhook and a PostgreSQL replica.
var servedSeries = []string{
	"recto_arrivals_total", "recto_cache_hits_total", "recto_cache_misses_total", "recto_documents", "recto_documents_total",
	"recto_documents_unanswered", "recto_pages_total", "recto_postgres_behind", "recto_queue_depth",
	"recto_reading_seconds_bucket", "recto_reading_seconds_count", "recto_reading_seconds_sum",
	"recto_webhook_failed", "recto_webhook_oldest_seconds", "recto_webhook_waiting",
}

// TestPromise_Status checks that a node serves its metrics, and names its connections in its status.
func TestPromise_Status(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	p := newProcess(t)
	p.start()
	p.ready()
	if _, ok := p.upload("one.xml", invoiceXML("ONE")); !ok {
		t.Fatal("not acknowledged")
	}
	p.settled(1)
	nobody := refusing(t)
	for _, set := range [][3]string{
		{http.MethodPost, "webhooks", `{"name":"erp","url":"http://` + nobody + `","private":["127.0.0.1"]}`},
		{http.MethodPut, "buckets/scans", `{"url":"http://` + nobody + `/scans/","key":"k","secret":"s","anyway":true}`},
		{http.MethodPut, "postgres", `{"dsn":"postgres://u:p@` + nobody + `/books","anyway":true}`},
	} {
		if _, _, err := p.call(set[0], "/api/v1/"+set[1], strings.NewReader(set[2])); err != nil { // that nobody answers there is said, and the setting kept
			t.Fatal(err)
		}
	}
	for _, name := range servedSeries {
		series := regexp.MustCompile(`(?m)^` + name + `[{ ]`)
		p.until("the node serves "+name, func() bool {
			_, text, err := p.call(http.MethodGet, "/metrics", nil)
			return err == nil && series.Match(text)
		})
	}
	p.until("all connections have a part in the status", func() bool {
		var status struct {
			Engines []struct {
				Name string `json:"name"`
			} `json:"engines"`
		}
		p.ask(http.MethodGet, "/api/v1/status", "", http.StatusOK, &status)
		var have []string
		for _, e := range status.Engines {
			have = append(have, "part "+e.Name)
		}
		return slices.Contains(have, "part webhook erp") && slices.Contains(have, "part bucket scans") && slices.Contains(have, "part postgres")
	})
}

// refusing gives an address at which connections are refused: nobody else can listen there.
func refusing(t *testing.T) string {
	t.Helper()
	s, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { syscall.Close(s) })
	if err := syscall.Bind(s, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		t.Fatal(err)
	}
	at, err := syscall.Getsockname(s)
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("127.0.0.1:%d", at.(*syscall.SockaddrInet4).Port)
}
