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
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/connect/bucket"
)

// What programs of others use must stay: calls with their permission and JSON, commands with their
// flags, metrics, and what Go programs import. The files in testdata/promise have it a line each,
// and lines are only ever added. RECTO_PROMISE=add adds what is new, once it is released.

// promised compares what there is with what a file promises.
func promised(t *testing.T, name string, have []string) {
	t.Helper()
	path := filepath.Join("testdata", "promise", name+".txt")
	raw, err := os.ReadFile(path)
	add := os.Getenv("RECTO_PROMISE") == "add"
	if err != nil && !add {
		t.Fatal(err)
	}
	want := strings.FieldsFunc(string(raw), func(r rune) bool { return r == '\n' })
	slices.Sort(have)
	have = slices.Compact(have)
	for _, line := range want {
		if _, ok := slices.BinarySearch(have, line); !ok {
			t.Errorf("programs use this, and it is gone or changed: %s", line)
		}
	}
	if add {
		all := slices.Compact(slices.Sorted(slices.Values(slices.Concat(want, have))))
		if err := os.WriteFile(path, []byte(strings.Join(all, "\n")+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if len(want) == 0 && !add {
		t.Errorf("%s promises nothing", path)
	}
}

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
			for _, x := range op.Parameters {
				say(call, "parameter", x.Value.Name, shape(x.Value.Schema))
			}
			if op.RequestBody != nil {
				for media, m := range op.RequestBody.Value.Content {
					say(call, "takes", media, shape(m.Schema))
				}
			}
			for status, r := range op.Responses.Map() {
				say(call, "answers", status)
				for media, m := range r.Value.Content {
					say(call, "answers", status, media, shape(m.Schema))
				}
			}
		}
	}
	for name, schema := range spec.Components.Schemas {
		for field, s := range schema.Value.Properties {
			say(name+"."+field, shape(s))
		}
		required := slices.Sorted(slices.Values(schema.Value.Required))
		say(name, "requires", "["+strings.Join(required, ",")+"]") // one more breaks who sends without it
	}
	promised(t, "calls", have)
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

var flagLine = regexp.MustCompile(`(?m)^  -(-[a-z][a-z0-9-]*(?: [A-Z]+)?)$`)

// pathTypes replaces the placeholders of paths by their type.
var pathTypes = strings.NewReplacer(" FILE", " string", " FOLDER", " string", " PATH", " string")

func TestPromise_Commands(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	bin, err := buildOnce()
	if err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command(bin, "help").Output()
	if err != nil {
		t.Fatal(err)
	}
	var have []string
	for _, m := range regexp.MustCompile(`(?m)^  ([a-z]+) +\S`).FindAllSubmatch(out, -1) {
		name := string(m[1])
		have = append(have, "recto "+name)
		help, err := exec.Command(bin, name, "--help").Output()
		if err != nil {
			t.Errorf("recto %s --help: %v", name, err)
		}
		for _, f := range flagLine.FindAllSubmatch(help, -1) {
			have = append(have, "recto "+name+" "+strings.ToLower(pathTypes.Replace(string(f[1]))))
		}
	}
	promised(t, "commands", append(have, acceptedAliases(t, bin, have)...))
}

// acceptedAliases returns the promised commands and flags that help no longer shows but that the binary accepts.
func acceptedAliases(t *testing.T, bin string, shown []string) (accepted []string) {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join("testdata", "promise", "commands.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.SplitSeq(strings.TrimSpace(string(raw)), "\n") {
		if slices.Contains(shown, line) {
			continue
		}
		args := strings.Fields(line)[1:] // the command, and optionally a flag and the type of its value
		if len(args) == 3 {
			args[2] = "0" // valid for every type
		}
		if exec.Command(bin, append(args, "--help")...).Run() == nil {
			accepted = append(accepted, line)
		}
	}
	return accepted
}

// TestPromise_Metrics also holds what the parts of a node are called in its status.
func TestPromise_Metrics(t *testing.T) {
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
	var have []string
	p.until("all connections have metrics and a part in the status", func() bool {
		_, text, err := p.call(http.MethodGet, "/metrics", nil)
		if err != nil {
			return false
		}
		have = nil
		for _, m := range regexp.MustCompile(`(?m)^(recto_[a-z_]+)(?:\{(.*)\})? `).FindAllSubmatch(text, -1) {
			labels := regexp.MustCompile(`([a-z]+)="[^"]*"`).ReplaceAllString(string(m[2]), "$1")
			have = append(have, string(m[1])+"{"+labels+"}")
		}
		var status struct {
			Engines []struct {
				Name string `json:"name"`
			} `json:"engines"`
		}
		p.ask(http.MethodGet, "/api/v1/status", "", http.StatusOK, &status)
		for _, e := range status.Engines {
			have = append(have, "part "+e.Name)
		}
		all := strings.Join(have, "\n")
		return !slices.ContainsFunc([]string{"recto_webhook_waiting{", "recto_postgres_behind{", "recto_documents_total{", "recto_documents_unanswered{", "recto_queue_depth{", "part webhook erp", "part bucket scans", "part postgres"}, func(name string) bool { return !strings.Contains(all, name) })
	})
	for name := range bucket.Kind.Figures { // of buckets that could be listed
		have = append(have, "recto_bucket_"+name+"{bucket}")
	}
	promised(t, "metrics", have)
}

// TestPromise_Go holds what a Go program that imports node/client can write.
func TestPromise_Go(t *testing.T) {
	t.Parallel()
	var client, domain []source
	for _, s := range sources(t) {
		switch {
		case s.test:
		case s.pkg == "node/client":
			client = append(client, s)
		case s.pkg == "node/doc":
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
func typeAliases(files []source) map[string]string {
	aliases := map[string]string{}
	for _, s := range files {
		for n := range ast.Preorder(s.file) {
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
func exported(files []source, only map[string]bool, aliases map[string]string) (lines []string, names map[string]bool) {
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
		for _, d := range s.file.Decls {
			switch d := d.(type) {
			case *ast.FuncDecl:
				of := ""
				if d.Recv != nil {
					of = typeName(d.Recv.List[0].Type)
				}
				if d.Name.IsExported() && (only == nil && (of == "" || ast.IsExported(of)) || isSelected(of)) {
					say(s.fset, strings.TrimPrefix(of+"."+d.Name.Name, "."), &ast.FuncType{Params: unnamed(d.Type.Params), Results: unnamed(d.Type.Results)})
				}
			case *ast.GenDecl:
				for _, spec := range d.Specs {
					switch spec := spec.(type) {
					case *ast.ValueSpec:
						if spec.Names[0].IsExported() && (only == nil || spec.Type != nil && isSelected(typeName(spec.Type))) && len(spec.Values) > 0 {
							say(s.fset, spec.Names[0].Name+" =", spec.Values[0])
						}
					case *ast.TypeSpec:
						if !spec.Name.IsExported() || only != nil && (spec.Assign.IsValid() || !isSelected(spec.Name.Name)) {
							continue
						}
						fields, ok := spec.Type.(*ast.StructType)
						if !ok {
							say(s.fset, spec.Name.Name, spec.Type)
							continue
						}
						say(s.fset, spec.Name.Name+" struct", nil)
						for _, f := range fields.Fields.List {
							if len(f.Names) == 0 {
								say(s.fset, spec.Name.Name+" has", f.Type)
							}
							for _, n := range f.Names {
								if n.IsExported() {
									say(s.fset, spec.Name.Name+"."+n.Name, f.Type)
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
