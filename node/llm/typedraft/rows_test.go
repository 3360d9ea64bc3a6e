package typedraft

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// rowsOf returns the rows of t as a browser sends them back.
func rowsOf(t doc.Type) (rows []Row) {
	err := json.Unmarshal(must(json.Marshal(must(Rows(t)))), &rows)
	return must(rows, err)
}

// outline returns the names and kinds of rows.
func outline(rows []Row) string {
	var parts []string
	for _, r := range rows {
		text := strings.TrimSuffix(r.Name+"="+r.Kind, "=")
		if r.Repeated {
			text += "*"
		}
		if inner := outline(r.Children) + strings.Join(r.Options, "|"); inner != "" {
			text += "{" + inner + "}"
		}
		parts = append(parts, text)
	}
	return strings.Join(parts, ", ")
}

// existingTypes returns the built-in types, those that earlier releases stored, and those of the test schemas.
func existingTypes(t *testing.T) map[string]doc.Type {
	t.Helper()
	all := map[string]doc.Type{}
	for _, shipped := range types.Shipped() {
		all[shipped.Name] = shipped
	}
	for _, file := range must(filepath.Glob("../../extract/jsonschema/testdata/*.jsonl")) {
		for line := range bytes.Lines(must(os.ReadFile(file))) {
			var c struct {
				Name   string
				Schema json.RawMessage
			}
			must(0, json.Unmarshal(line, &c))
			all[c.Name] = must(jsonschema.Convert(c.Schema, "saved"))
		}
	}
	for _, file := range must(filepath.Glob("../../e2e/testdata/releases/*.tar.gz")) {
		archive := tar.NewReader(must(gzip.NewReader(bytes.NewReader(must(os.ReadFile(file))))))
		for name := ""; name != "manifest.json"; {
			name = must(archive.Next()).Name
		}
		var manifest struct{ Responses map[string]json.RawMessage }
		must(0, json.NewDecoder(archive).Decode(&manifest))
		for path, response := range manifest.Responses {
			if filepath.Dir(path) == "types" {
				all[filepath.Base(file)+"/"+path] = must(types.Parse(response))
			}
		}
	}
	if all["0.12.0.tar.gz/types/lease"].Schema == nil || all["pydantic/str"].Schema == nil {
		t.Fatal("the fixtures are missing")
	}
	return all
}

func TestExistingTypesOpenAndSaveUnchanged(t *testing.T) {
	t.Parallel()
	for name, before := range existingTypes(t) {
		if after, err := Apply(before, rowsOf(before)); err != nil || after.Revision() != before.Revision() {
			t.Errorf("%s changes as rows: %v", name, err)
		}
		reformatted := strings.ReplaceAll(JSON(before), "\n", "\n ")
		if after, err := FromJSON(before, reformatted); err != nil || after.Revision() != before.Revision() {
			t.Errorf("%s changes as JSON: %v", name, err)
		}
	}
}

// flat returns the rows of all levels.
func flat(rows []Row) (out []*Row) {
	for i := range rows {
		out = append(append(out, &rows[i]), flat(rows[i].Children)...)
	}
	return out
}

// visible returns all members of rows but those that follow from the titles of other rows.
func visible(rows []Row) string {
	for _, r := range flat(rows) {
		r.Labels, r.Key, r.Pointer, r.CurrentProperty = nil, "", "", ""
	}
	return fmt.Sprintf("%+v", rows)
}

func TestEditOfOneRowChangesNothingElse(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	isPlain := func(r *Row) bool { return !r.hasChildren() && r.Kind != KindJSON && r.Hint == "" }
	edits := map[string]func(*Row) bool{
		"rename":         func(r *Row) bool { r.Name = "Another name"; return true },
		"describe":       func(r *Row) bool { r.Description = "In other words"; return true },
		"no description": func(r *Row) bool { r.Description = ""; return true },
		"required":       func(r *Row) bool { r.Required = !r.Required; return true },
		"kind":           func(r *Row) (ok bool) { ok, r.Kind, r.Options, r.Pattern = isPlain(r), "money", nil, ""; return ok },
		"options": func(r *Row) (ok bool) {
			ok, r.Kind, r.Options, r.Pattern = isPlain(r), "choice", []string{"a|b", "c."}, ""
			return ok
		},
	}
	for name, before := range existingTypes(t) {
		revision := before.Revision()
		for i := range flat(rowsOf(before)) {
			for what, edit := range edits {
				rows := must(Rows(before))
				if r := flat(rows)[i]; edit(r) {
					checkEdit(t, name+", "+r.Key+", "+what, before, rows, r)
				}
			}
		}
		if before.Revision() != revision {
			t.Errorf("%s: Apply has modified its argument", name)
		}
	}
}

// isTermOfCheck reports whether a check of docType adds up the field or column of r.
func isTermOfCheck(docType doc.Type, r *Row) bool {
	terms := strings.FieldsFunc(strings.Join(docType.Checks, " "), func(c rune) bool { return strings.ContainsRune(" +-=~?", c) })
	return slices.Contains(terms, strings.ReplaceAll(strings.TrimPrefix(r.Key, "/"), "/", "."))
}

func checkEdit(t *testing.T, name string, before doc.Type, rows []Row, edited *Row) {
	t.Helper()
	after, err := Apply(before, rows)
	if edited.Kind == "choice" && isTermOfCheck(before, edited) {
		if err == nil || !strings.Contains(err.Error(), "there is no amount or number called") {
			t.Errorf("%s: a check that cannot run gives %v", name, err)
		}
		return
	}
	if err != nil {
		t.Errorf("%s: %v", name, err)
		return
	}
	for _, r := range leaves(rows) {
		isRelated := strings.HasPrefix(edited.Key+"/", r.Key+"/") || strings.HasPrefix(r.Key, edited.Key+"/")
		was, _ := before.Field(r.Field)
		is, _ := after.Field(r.Field)
		if edited.Name == "Another name" && is.Pointer != "" { // a title is a label unless two fields share it
			is.Labels = was.Labels
		}
		isRecursive := bytes.Contains(was.Schema, []byte("$defs")) // it may contain the edited property
		if !isRelated && !isRecursive && !bytes.Equal(must(json.Marshal(was)), must(json.Marshal(is))) {
			t.Errorf("%s: %s became %s", name, must(json.Marshal(was)), must(json.Marshal(is)))
		}
	}
	if got, want := visible(must(Rows(after))), visible(rows); got != want {
		t.Errorf("%s:\n got %s\nwant %s\n%s", name, got, want, after.Schema)
	}
	if after.Fields, after.Schema = before.Fields, before.Schema; after.Revision() != before.Revision() {
		t.Errorf("%s: the type's settings have changed", name)
	}
}

func TestAddingAndRemovingARowRestoresTheFields(t *testing.T) {
	t.Parallel()
	for name, before := range existingTypes(t) {
		added, err := Apply(before, append(rowsOf(before), Row{Name: "Added later"}, Row{}))
		if f, ok := added.Field("added_later"); err != nil || !ok || added.RequiresPresent(f) {
			t.Errorf("%s: added %+v: %v", name, f, err)
			continue
		}
		after := must(Apply(added, slices.DeleteFunc(rowsOf(added), func(r Row) bool { return r.Field == "added_later" })))
		if visible(rowsOf(after)) != visible(rowsOf(before)) || !slices.Equal(after.Needed, before.Needed) {
			t.Errorf("%s: got %s, want %s", name, JSON(after), JSON(before))
		}
	}
}

func TestApplyPatchesTheSchemaAsWritten(t *testing.T) {
	t.Parallel()
	const (
		party  = `"properties":{"city":{"type":"string","pattern":"^[A-Z]","x-db":"town"}}`
		buyer  = `"buyer":{"$ref":"#/$defs/Party"}`
		sizes  = `"size":{"type":"integer","enum":[1,2]}`
		schema = `{"x-owner":"ops","$defs":{"Party":{` + party + `},"Row":{"properties":{"n":{"type":"integer"}}}},` +
			`"properties":{` + buyer + `,"seller":{"$ref":"#/$defs/Party"},` +
			`"rows":{"anyOf":[{"type":"array","items":{"$ref":"#/$defs/Row"}},{"type":"null"}]},` + sizes + `}}`
	)
	for _, c := range []struct {
		edit     func([]Row)
		old, new string
	}{
		{func(r []Row) { r[0].Children[0].Required = true }, buyer, `"buyer":{` + party + `,"required":["city"]}`},
		{func(r []Row) { r[2].Children[0].Name = "Count" }, `{"type":"integer"}`, `{"type":"integer","title":"Count"}`},
		{func(r []Row) { r[3].Options = []string{"1", "3"} }, `[1,2]`, `[1,3]`},
		{func(r []Row) { r[3].Repeated = true }, sizes, `"size":{"type":"array","items":{"type":"integer","enum":[1,2]}}`},
		{func(r []Row) { r[0].Kind = kindTable }, buyer, `"buyer":{"type":"array","items":{` + party + `}}`},
	} {
		before := must(jsonschema.Convert([]byte(schema), "saved"))
		rows := rowsOf(before)
		c.edit(rows)
		if got, want := string(must(Apply(before, rows)).Schema), strings.Replace(schema, c.old, c.new, 1); got != want {
			t.Errorf("\n got %s\nwant %s", got, want)
		}
	}
}

func TestNamesFollowTitlesUntilTheTypeIsSaved(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{"": "policy_number", "saved": "pol_no"} {
		draft := must(Apply(doc.Type{Name: name}, Names("Pol. no")))
		rows := rowsOf(draft)
		rows[0].Name = "Policy number"
		if f := must(Apply(draft, rows)).Fields[0]; f.Name != want || f.Pointer != "/"+want || f.Title != rows[0].Name {
			t.Errorf("type %q has %+v", name, f)
		}
	}
}

func TestNamesInOtherScriptsDoNotDependOnTheirPosition(t *testing.T) {
	t.Parallel()
	all := must(Apply(doc.Type{}, Names("Номер полиса，保险人、رقم 1، ग्राहक, ΑΦΜ 1")))
	if got := outline(rowsOf(all)); got != "Номер полиса=text, 保险人=text, رقم 1=text, ग्राहक=text, ΑΦΜ 1=text" {
		t.Errorf("got %s", got)
	}
	if f := must(Apply(doc.Type{}, Names("保险人"))).Fields[0]; !reflect.DeepEqual(f, all.Fields[1]) || f.Pointer != "/保险人" {
		t.Errorf("got %+v and %+v", f, all.Fields[1])
	}
}

func TestApplyRefusesInvalidRows(t *testing.T) {
	t.Parallel()
	for want, r := range map[string]Row{
		"is empty":               {Name: "Items", Kind: kindTable, Children: []Row{{}}},
		"has no name":            {Kind: KindGroup, Children: []Row{{Name: "City"}}},
		"cannot have the format": {Name: "Total", Kind: "colour"},
		"pattern":                {Name: "Total", Pattern: "("},
		"tick at least one":      {Name: "Total", SkipReview: true},
	} {
		if _, err := Apply(doc.Type{}, []Row{r}); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestMergeAddsOnlyMissingFields(t *testing.T) {
	t.Parallel()
	saved := doc.Type{Name: "saved", Fields: []doc.FieldSpec{{Name: "total", Type: doc.Money}}}
	merged := must(Merge(saved, must(Apply(doc.Type{}, Names("Total, Customer (name, city)")))))
	if got := outline(rowsOf(merged)); got != "Total=money, Customer name=text, Customer city=text" {
		t.Errorf("got %s", got)
	}
}

func TestAnotherJSONNameKeepsTheField(t *testing.T) {
	t.Parallel()
	saved := must(FromJSON(doc.Type{Name: "note"}, `{"type": "object", "required": ["carrier"], "properties": {
		"carrier": {"type": "string"}, "items": {"type": "array", "items": {"properties": {"qty": {"type": "number"}}}}}}`))
	rows := must(Rows(saved))
	rows[0].Property, rows[1].Children[0].Property = "haulier", "pieces"
	edited := must(Apply(saved, rows))
	f, column := edited.Fields[0], edited.Fields[1].Columns[0]
	if f.Name != "carrier" || f.Pointer != "/haulier" || f.Title != "Carrier" || !f.Required ||
		!slices.Equal(f.Labels, saved.Fields[0].Labels) || column.Name != "qty" || column.Pointer != "/pieces" {
		t.Errorf("the fields are %+v", edited.Fields)
	}
	rows[0].Property = "items"
	if _, err := Apply(saved, rows); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a JSON name that is in use gives %v", err)
	}

	edited.Name = "" // in a draft, only a derived JSON name follows the title
	rows = must(Rows(edited))
	rows[0].Name, rows[1].Name = "Forwarder", "Goods"
	if got := must(Apply(edited, rows)).Fields; got[0].Pointer != "/haulier" || got[1].Pointer != "/goods" {
		t.Errorf("the draft has %+v", got)
	}
}

func TestAnotherJSONNameWithoutASchema(t *testing.T) {
	t.Parallel()
	before := doc.Type{Name: "pass", Needed: []string{"fee"}, Checks: []string{"items.price=fee"}, Fields: []doc.FieldSpec{
		{Name: "fee", Type: doc.Money}, {Name: "items", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "price", Type: doc.Money}}},
	}}
	rows := rowsOf(before)
	rows[0].Property, rows[1].Property, rows[1].Children[0].Property = "charge", "parts", "cost"
	after := must(Apply(before, append(rows, Row{Name: "Fee", SkipReview: true})))
	got := fmt.Sprint(after.Needed, after.Checks, after.Fields[0].Aliases, after.Fields[1].Columns[0].Aliases, after.Fields[2].Name)
	if want := "[charge] [parts.cost=charge] [fee] [price]fee_2"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	for name, isValid := range map[string]bool{"fee": true, "parts": false, "items": false, "Not a name": false} {
		rows = rowsOf(after)
		rows[0].Property = name
		if _, err := Apply(after, rows); (err == nil) != isValid {
			t.Errorf("renaming charge to %q: %v", name, err)
		}
	}
}
