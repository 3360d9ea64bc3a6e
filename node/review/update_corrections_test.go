package review

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
)

// slipOf parses values such as "zip#=012 items:name=Nut,n=1;name=Bolt,n=2" into a type and its extraction. A name is
// followed by # for a number, by ! for a field with a label, and by + for a value that the type does not define.
func slipOf(text string) (doc.Type, *doc.Result) {
	parse := func(item string, specs *[]doc.FieldSpec) []doc.Field {
		name, raw, _ := strings.Cut(item, "=")
		spec, v := doc.FieldSpec{Name: strings.TrimRight(name, "#!+"), Type: doc.Text}, raw
		if strings.Contains(name, "#") {
			spec.Type, v = doc.Number, strings.TrimLeft(raw, "0")
		}
		if strings.HasSuffix(name, "!") {
			spec.Labels = []string{"label"}
		}
		if !strings.HasSuffix(name, "+") && isRemovedFrom(*specs, spec.Name) {
			*specs = append(*specs, spec)
		}
		if raw == "" {
			return nil
		}
		return []doc.Field{{Name: spec.Name, Type: spec.Type, Value: v, Raw: raw, Source: doc.FromText, Page: 1, Box: &doc.Box{}}}
	}
	t, r := doc.Type{Name: "slip"}, &doc.Result{Type: "slip"}
	for item := range strings.FieldsSeq("id=1 " + text) {
		name, rows, isTable := strings.Cut(item, ":")
		if !isTable {
			r.Fields = append(r.Fields, parse(item, &t.Fields)...)
			continue
		}
		spec, table := doc.FieldSpec{Name: name, Type: doc.Table}, doc.Field{Name: name, Type: doc.Table, Source: doc.FromText}
		for row := range strings.SplitSeq(rows, ";") {
			var cells []doc.Field
			for cell := range strings.SplitSeq(row, ",") {
				cells = append(cells, parse(cell, &spec.Columns)...)
			}
			table.Rows = append(table.Rows, cells)
		}
		t.Fields, r.Fields = append(t.Fields, spec), append(r.Fields, table)
	}
	r.TypeRevision = t.Revision()
	return t, r
}

// formatSlip is the inverse of slipOf, with each alternative after a bar.
func formatSlip(fs []doc.Field, separator string) string {
	var items []string
	for _, f := range fs {
		item := f.Name + "=" + f.Value
		for _, a := range f.Alternatives {
			item += "|" + a.Value
		}
		if f.Type == doc.Table {
			var rows []string
			for _, row := range f.Rows {
				rows = append(rows, formatSlip(row, ","))
			}
			item = f.Name + ":" + strings.Join(rows, ";")
		}
		items = append(items, item)
	}
	return strings.Join(items, separator)
}

func TestUpdateLosesNoValueSilently(t *testing.T) {
	const table = "t:a=Nut,n=1;a=Bolt,n=2"
	rows := func(rows ...map[string]string) doc.Correction {
		return doc.Correction{Rows: map[string][]map[string]string{"t": rows}}
	}
	nut, none := map[string]string{"a": "Nut", "n": "1"}, doc.Correction{}
	nine := rows(nut, map[string]string{"a": "Bolt", "n": "9"})
	typed := doc.Correction{Fields: map[string]*string{"note": new("typed")}}
	suffixed := doc.Correction{Fields: map[string]*string{"lot": new("050-B")}}
	suffixedCell := rows(nut, map[string]string{"a": "Bolt", "n": "2-B"})
	const numbers = "t:a=Nut,n#=1;a=Bolt,n#=2"
	for name, c := range map[string]struct {
		correction    doc.Correction
		versions      string // of the type, with what each extracts
		want, waitFor string
	}{
		"undefined values":    {none, "t:a=Nut,per+=100 terms+=net > x=1 t:a=Nut", "x=1 t:a=Nut,per=100 terms=net", ""},
		"leading zeros":       {none, "zip#=012 t:n#=07 > zip=012 t:n=07", "zip=012 t:n=07", ""},
		"unfit format":        {none, "code=A > code#=", "code=|A", "code"},
		"displaced entry":     {suffixed, "lot=050 > lot#=050", "lot=50|050-B", "lot"},
		"entry stays offered": {suffixed, "lot=050 > lot#=050 > lot#!=7", "lot=7|050-B", "lot"},
		"entry fits again":    {suffixed, "lot=050 > lot#=050 > lot=050", "lot=050-B", ""},
		"displaced cell":      {suffixedCell, table + " > " + numbers, "t:a=Nut,n=1;a=Bolt,n=|2-B", "t"},
		"cell stays offered":  {suffixedCell, table + " > " + numbers + " > t:a=Nut,n#!=1;a=Bolt,n#!=2", "t:a=Nut,n=1;a=Bolt,n=|2-B", "t"},
		"cell fits again":     {suffixedCell, table + " > " + numbers + " > " + table, "t:a=Nut,n=1;a=Bolt,n=2-B", "t"},
		"better labels":       {none, "x= y=1 t:a=Nut,n= > x!=5 y!=2 t:a!=Nut,n!=1", "x=5 y=1 t:a=Nut,n=1", ""},
		"renamed entry":       {typed, "note= > remark=", "remark=|typed", "remark"},
		"renamed correction":  {typed, "note=read > remark=read", "remark=read|typed", "remark"},
		"unrelated field":     {typed, "note=read > depot=North", "depot=North", ""},
		"renamed table":       {nine, table + " > u:a=Nut,n=1;a=Bolt,n=2", "u:a=Nut,n=1;a=Bolt,n=9", "u"},
		"returning table":     {nine, table + " > x=1 > " + table, "t:a=Nut,n=1;a=Bolt,n=9", "t"},
		"unrelated table":     {nine, table + " > x=1 > u:b=Tax", "u:b=Tax", ""},
		"renamed column":      {nine, table + " > t:a=Nut,q=1;a=Bolt,q=2", "t:a=Nut,q=1;a=Bolt,q=2|9", "t"},
		"returning column":    {nine, table + " > t:a=Nut;a=Bolt > " + table, "t:a=Nut,n=1;a=Bolt,n=2|9", "t"},
		"unrelated column":    {nine, table + " > t:a=Nut;a=Bolt > t:a=Nut,b=X;a=Bolt,b=Y", "t:a=Nut,b=X;a=Bolt,b=Y", ""},
		"ambiguous row":       {rows(nut), "t:a=Nut,n=1;a=Nut,n=1 > t:a=Nut,n=1,b=X;a=Nut,n=1,b=Y", "t:a=Nut,n=1", "t"},
		"deleted table":       {doc.Correction{Fields: map[string]*string{"t": nil}}, table + " > x=1 " + table, "x=1", ""},
	} {
		t.Run(name, func(t *testing.T) {
			versions := strings.Split(c.versions, " > ")
			typ, result := slipOf(versions[0])
			revisions := []doc.Record{{State: doc.StateReview, Result: result}}
			c.correction.Approve = true
			r, err := Correct(revisions[0], typ, doc.Reading{}, c.correction, "user:anna", time.Now())
			if err != nil {
				t.Fatal(err)
			}
			for _, version := range slices.Concat(versions[1:], versions[len(versions)-1:]) { // ends with reprocessing
				history := []doc.TypeChange{{At: time.Now(), Digest: typ.Revision(), Type: typ}}
				revisions = append(revisions, r)
				next := r
				typ, next.Result = slipOf(version)
				if change := typechange.Between(history, r, typ); change != nil {
					change.EarlierTables = earlierTables(revisions, typ.Name)
					updateFinished(r, &next, typ, *change, doc.Reading{})
					r = next
				}
			}
			waitFor := ""
			for _, reason := range r.ExtractionReasons(typ) {
				waitFor += reason.Field
			}
			if got := formatSlip(r.Result.Fields[1:], " "); got != c.want || waitFor != c.waitFor {
				t.Errorf("got %q, waiting for %q; want %q and %q", got, waitFor, c.want, c.waitFor)
			}
		})
	}
}

func TestUpdateReadsFieldsThatWereApprovedEmpty(t *testing.T) {
	former, result := slipOf("note=")
	edited, extracted := slipOf("note=fragile depot=North")
	edited.Fields[1].Title, edited.Fields[2].Required = "Remark", true
	waiting := doc.Record{State: doc.StateReview, Result: result}
	before, err := Correct(waiting, edited, doc.Reading{}, doc.Correction{Approve: true}, "user:anna", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	history, next := []doc.TypeChange{{At: time.Now(), Digest: former.Revision(), Type: former}}, before
	next.Result = extracted
	updateFinished(before, &next, edited, *typechange.Between(history, before, edited), doc.Reading{})
	if got := formatSlip(next.Result.Fields, " "); got != "id=1 note=fragile depot=North" {
		t.Errorf("the updated document has %q", got)
	}
}
