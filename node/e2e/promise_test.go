package e2e_test

import (
	"bytes"
	"cmp"
	"fmt"
	"go/ast"
	"go/printer"
	"go/token"
	"maps"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/sourcetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/promise"
)

// The tests in this file, and those of the same name in cmd/recto, compare the public interface with its record.

// promised checks the lines against one file of the record.
func promised(t *testing.T, name string, lines []string) {
	t.Helper()
	promise.Check(t, filepath.Join("testdata", "promise", name+".txt"), lines)
}

// TestPromise_Calls checks the API's operations and their aliases, permissions, parameters, requests and responses.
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
	promised(t, "calls", have)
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

// TestPromise_Status checks the names of a node's components in its status, and that the node serves its metrics.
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
	var have []string
	p.until("all connections have a part in the status", func() bool {
		var status struct {
			Engines []struct {
				Name string `json:"name"`
			} `json:"engines"`
		}
		p.ask(http.MethodGet, "/api/v1/status", "", http.StatusOK, &status)
		have = nil
		for _, e := range status.Engines {
			have = append(have, "part "+e.Name)
		}
		return slices.Contains(have, "part webhook erp") && slices.Contains(have, "part bucket scans") && slices.Contains(have, "part postgres")
	})
	promised(t, "status", have)
}

// TestPromise_Go holds what a Go program that imports node/client can write.
func TestPromise_Go(t *testing.T) {
	t.Parallel()
	var client, domain []sourcetest.File
	for _, s := range sourcetest.Files(t) {
		switch {
		case s.IsTest:
		case s.Package == "node/client":
			client = append(client, s)
		case s.Package == "node/doc":
			domain = append(domain, s)
		}
	}
	aliases := typeAliases(domain)
	have, names := exported(client, nil, aliases)
	for reached := map[string]bool{}; len(names) > len(reached); {
		maps.Copy(reached, names)
		var more []string
		more, names = exported(domain, reached, aliases)
		maps.Copy(names, reached)
		have = append(have, more...)
	}
	promised(t, "go", have)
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

var ofDomain = regexp.MustCompile(`\bdoc\.([A-Z]\w*)`)

// typeAliases maps the current name of each renamed type in the files of node/doc to its former name, which the
// recorded interface uses. Either of the two names may be the declared one.
func typeAliases(files []sourcetest.File) map[string]string {
	aliases := map[string]string{}
	for _, s := range files {
		for n := range ast.Preorder(s.Syntax) {
			decl, ok := n.(*ast.GenDecl)
			if !ok || decl.Tok != token.TYPE {
				continue
			}
			if spec := decl.Specs[0].(*ast.TypeSpec); spec.Assign.IsValid() {
				current, former := spec.Name.Name, typeName(spec.Type)
				if strings.Contains(decl.Doc.Text(), "Deprecated:") {
					current, former = former, current
				}
				aliases["doc."+current] = "doc." + former
			}
		}
	}
	return aliases
}

// exported gives what a package lets others use, a line each, and the types of node/doc that occur
// there. With only, it gives what belongs to these types.
func exported(files []sourcetest.File, only map[string]bool, aliases map[string]string) (lines []string, names map[string]bool) {
	names = map[string]bool{}
	isSelected := func(name string) bool { return only[name] || only[strings.TrimPrefix(aliases["doc."+name], "doc.")] }
	say := func(fset *token.FileSet, what string, node any) {
		var out bytes.Buffer
		if node != nil {
			if err := printer.Fprint(&out, fset, node); err != nil {
				panic(err)
			}
		}
		text := strings.Join(strings.Fields(out.String()), " ")
		if only != nil { // within node/doc its types stand without a prefix
			text = regexp.MustCompile(`(^|[^.\w])([A-Z]\w*)`).ReplaceAllString(text, "${1}doc.$2")
			what = "doc." + what
		}
		formerName := func(name string) string { return cmp.Or(aliases[name], name) }
		what, text = ofDomain.ReplaceAllStringFunc(what, formerName), ofDomain.ReplaceAllStringFunc(text, formerName)
		for _, m := range ofDomain.FindAllStringSubmatch(text, -1) {
			names[m[1]] = true
		}
		lines = append(lines, strings.TrimSpace(what+" "+text))
	}
	for _, s := range files {
		for _, d := range s.Syntax.Decls {
			switch d := d.(type) {
			case *ast.FuncDecl:
				of := ""
				if d.Recv != nil {
					of = typeName(d.Recv.List[0].Type)
				}
				if d.Name.IsExported() && (only == nil && (of == "" || ast.IsExported(of)) || isSelected(of)) {
					say(s.Fset, strings.TrimPrefix(of+"."+d.Name.Name, "."), &ast.FuncType{Params: unnamed(d.Type.Params), Results: unnamed(d.Type.Results)})
				}
			case *ast.GenDecl:
				for _, spec := range d.Specs {
					switch spec := spec.(type) {
					case *ast.ValueSpec:
						if spec.Names[0].IsExported() && (only == nil || spec.Type != nil && isSelected(typeName(spec.Type))) && len(spec.Values) > 0 {
							say(s.Fset, spec.Names[0].Name+" =", spec.Values[0])
						}
					case *ast.TypeSpec:
						if !spec.Name.IsExported() || only != nil && (spec.Assign.IsValid() || !isSelected(spec.Name.Name)) {
							continue
						}
						fields, ok := spec.Type.(*ast.StructType)
						if !ok {
							say(s.Fset, spec.Name.Name, spec.Type)
							continue
						}
						say(s.Fset, spec.Name.Name+" struct", nil)
						for _, f := range fields.Fields.List {
							if len(f.Names) == 0 {
								say(s.Fset, spec.Name.Name+" has", f.Type)
							}
							for _, n := range f.Names {
								if n.IsExported() {
									say(s.Fset, spec.Name.Name+"."+n.Name, f.Type)
								}
							}
						}
					}
				}
			}
		}
	}
	return lines, names
}

func typeName(e ast.Expr) string {
	if star, ok := e.(*ast.StarExpr); ok {
		e = star.X
	}
	if id, ok := e.(*ast.Ident); ok {
		return id.Name
	}
	return ""
}

// unnamed gives parameters without their names, which callers do not see.
func unnamed(all *ast.FieldList) *ast.FieldList {
	if all == nil {
		return nil
	}
	out := &ast.FieldList{}
	for _, f := range all.List {
		for range max(1, len(f.Names)) {
			out.List = append(out.List, &ast.Field{Type: f.Type})
		}
	}
	return out
}
