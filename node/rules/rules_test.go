package rules

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/extract/core/celltype"
)

type lists map[string]*reflist.List

func (l lists) List(_ context.Context, name string) (*reflist.List, error) {
	if name == "offline" {
		return nil, doc.Errorf(doc.Unavailable, "offline")
	} else if l[name] == nil {
		return nil, doc.Errorf(doc.NotFound, "no list")
	}
	return l[name], nil
}

func referral(checks ...string) doc.Type {
	t := doc.Type{Name: "referral", Fields: []doc.FieldSpec{
		{Name: "patient", Type: doc.Identifier}, {Name: "name", Type: doc.Name}, {Name: "town", Type: doc.Text},
		{Name: "start", Type: doc.Date}, {Name: "end", Type: doc.Date}, {Name: "review", Type: doc.Date},
		{Name: "count", Type: doc.Number}, {Name: "total", Type: doc.Money}, {Name: "urgent", Type: doc.YesNo},
		{Name: "codes", Type: doc.Identifier, Repeated: true},
		{Name: "rows", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "amount", Type: doc.Money}, {Name: "units", Type: doc.Number}}},
		{Name: "extras", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "amount", Type: doc.Money}}},
	}}
	for _, check := range checks {
		t.Rules = append(t.Rules, doc.Rule{Check: check, Message: "Wrong."})
	}
	return t
}

func input(t testing.TB, moreRows int) Input {
	rows := [][]string{
		{"004711", "Jürgen Groß", "Bonn", "13/02/1980", "01/02/2026", "1.234,50", "1,234", ""},
		{"004712", "Anna Roth", "Bonn", "", "", "", "", ""},
	}
	for i := range moreRows {
		rows = append(rows, []string{fmt.Sprintf("%06d", 5000+i), fmt.Sprint("Patient ", i), "Bonn", "", "", "", "", ""})
	}
	columns := []string{"number", "Name", "town", "Date of birth", "since", "budget", "limit", "note"}
	var schema reflist.Schema
	for k := range columns {
		var cells []string
		for _, row := range rows {
			cells = append(cells, row[k])
		}
		column, _ := celltype.Decide(celltype.Input{Cells: cells})
		schema.Columns = append(schema.Columns, column)
	}
	patients, err := reflist.NewTyped(columns, "number", rows, schema)
	if err != nil {
		t.Fatal(err)
	}
	return Input{ReceivedAt: time.Date(2026, 3, 10, 0, 30, 0, 0, time.FixedZone("", 3600)), Lists: lists{"patients": patients}, Fields: []doc.Field{
		{Name: "patient", Value: "004711"}, {Name: "name", Value: "JÜRGEN  GROSS"}, {Name: "town", Value: "Bonn"},
		{Name: "start", Value: "2026-02-27"}, {Name: "end", Value: "2026-03-02"}, {Name: "count", Value: "12"},
		{Name: "total", Value: "0.30"}, {Name: "urgent", Value: "no"}, {Name: "codes", Value: "A1"}, {Name: "codes", Value: "B2"},
		{Name: "rows", Rows: [][]doc.Field{{{Name: "amount", Value: "0.10"}, {Name: "units", Value: "2"}}, {{Name: "amount", Value: "0.20"}}}},
	}}
}

func TestJudge(t *testing.T) {
	const passes, fails = "passes", "fails"
	for check, want := range map[string]string{
		`start <= end and end - start == 3 and start + 3 == end`: passes,
		`received == "2026-03-10" and start >= received - 11`:    passes,
		`start >= received - 10`:                                 fails,
		`1 <= count <= 12 && count in [6, 12] && -count < 0`:     passes,
		`count < 12`: fails,
		`total == 0.1 + 0.2 and total / 7 * 7 == total`:                                                         passes,
		`total == 0.30000000000000000001`:                                                                       fails,
		`round(total / 12, 2) == 0.03 and abs(0 - total) == total`:                                              passes,
		`sum(rows.amount) == total and sum(rows, .amount*2) == 0.6`:                                             passes,
		`count(rows) == 2 and count(rows.units) == 1 and count(codes) == 2 and count(rows, .amount > 0.1) == 1`: passes,
		`all(rows, .amount > 0) and any(rows, .units == 2) and "b2" in codes and all(codes, # != "C")`:          passes,
		`all(rows, present(.units))`:                                                                            fails,
		`not urgent and urgent == "no"`:                                                                         passes,
		`not present(review) or review > end`:                                                                   passes,
		`review > end or not present(review)`:                                                                   passes,
		`review > end`:                                                                                          "review is missing",
		`not (review > end)`:                                                                                    "review is missing",
		`review not in ["2026-01-01"]`:                                                                          "review is missing",
		`sum(rows.units) < 9`:                                                                                   "rows.units is missing",
		`all(extras, .amount > 0)`:                                                                              "extras is missing",
		`total / (count - 12) > 0`:                                                                              "divides by zero",
		`patient in patients`:                                                                                   passes,
		`patient == "4711"`:                                                                                     fails,
		`patient not in blocked`:                                                                                "list blocked is missing",
		`name == patients[patient].name`:                                                                        passes,
		`name != patients[town].name`:                                                                           "no entry",
		`name == patients[patient].surname`:                                                                     "no column surname",
		`name != patients[patient].note`:                                                                        "no value",
		`name != "" and not present(patients[patient].note)`:                                                    passes,
		`patients[patient].date_of_birth == date("1980-02-13")`:                                                 passes,
		`start - date(patients[patient]["Date of birth"]) > 18 * 365`:                                           passes,
		`patients[patient].budget == 1234.5`:                                                                    passes,
		`start > patients[patient].since`:                                                                       "ambiguous",
		`total < patients[patient].limit`:                                                                       "ambiguous",
		strings.Repeat("9999999999999999999.5 * ", 9) + "count > 0":                                             "too many digits",
	} {
		set, err := Compile(referral(check))
		if err != nil {
			t.Errorf("%s: %v", check, err)
			continue
		}
		got := passes
		if failures := set.Judge(t.Context(), input(t, 0)); len(failures) > 0 {
			if got = failures[0].Cause; got == "" {
				got = fails
			}
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", check, got, want)
		}
	}
}

func TestCompileRefuses(t *testing.T) {
	for check, want := range map[string]string{
		`start = end`: "single =", `strat <= end`: `no field or column "strat"`, `start <=`: "cannot be read", ``: "empty",
		`start > 2026-01-01`: "quotation marks", `start > 5`: "not a date", `start > "1.1.2026"`: "not a date", `patient == 4711`: "not a text",
		`name > "a"`: "have an order", `count`: "not a condition", `"start" == "end"`: "reads no field", `rows.amount > 0`: "several values",
		`sum(rows.amuont) > 0`: `"amuont"`, `sum(total) > 0`: "only one value", `all(rows, .amount < sum(rows.amount))`: "all rows again",
		`name matches "a"`: "do not support", `count in 1..9`: "not the name of a field", `len(name) > 0`: "no function len", `end != nil`: "present",
		`let a = 1; count > a`: "do not support", `count ** 9 > 0`: "do not support", `count > 1e9`: "plain number", `name.x() == 1`: "no function",
		`name == patients[patient]`: "names no column", `name == patients`: `"patients"`, `round(total) > 0`: "arguments", `start in patients`: "not a text",
		`count not in patients`: "format Identifier", `name == patients[total].name`: "format Identifier", `all(rows, .units in patients)`: "format Identifier",
		`abs(count) in patients`:              "format Identifier",
		strings.Repeat("1+", 150) + "1>count": "too many parts", strings.Repeat(" ", 500) + "urgent": "500 characters",
	} {
		if _, err := Compile(referral("urgent", check)); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), "rule 2: ") ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", check, err, want)
		}
		if len(Of(referral(check)).Judge(t.Context(), input(t, 0))) != 1 {
			t.Errorf("%s: passes when stored", check)
		}
	}
	if _, err := Compile(referral(slices.Repeat([]string{"urgent"}, MaxRules+1)...)); err == nil {
		t.Error("too many rules compile")
	}
}

func TestUnknownKeysAndMatches(t *testing.T) {
	set := Of(referral(`patient in patients`, `patients[patient].name == name`, `town == patients[patient].town`, `patient not in patients or count > 0`))
	in := input(t, 0)
	got, err := set.Evaluate(t.Context(), in)
	if want := []Match{{"patients", "patient", "name"}}; err != nil || len(got.Failures) > 0 || !slices.Equal(got.Matches, want) {
		t.Errorf("got %+v, %v; want only the match %v", got, err, want)
	}
	in.Fields[0].Value = "4711"
	if got, _ = set.Evaluate(t.Context(), in); len(got.Failures) != 3 || len(got.Matches) > 0 {
		t.Fatalf("without leading zeros: %+v", got)
	}
	for _, f := range got.Failures {
		if f.List != "patients" || f.KeyField != "patient" {
			t.Errorf("no unknown key: %+v", f)
		}
	}
	if got, err = Of(referral(`patient not in offline`)).Evaluate(t.Context(), in); doc.CodeOf(err) != doc.Unavailable || len(got.Failures) != 1 {
		t.Errorf("unavailable list: %+v, %v", got, err)
	}
}

func TestDigestFollowsOnlyTheValuesRead(t *testing.T) {
	set, in := Of(referral(`sum(rows.amount) > count`)), input(t, 0)
	first := set.Judge(t.Context(), in)[0].Digest
	row := in.Fields[len(in.Fields)-1].Rows[0]
	in.Fields[0].Value, row[1].Value = "1", "3"
	if set.Judge(t.Context(), in)[0].Digest != first {
		t.Error("other values change the digest")
	}
	if row[0].Value = "0.11"; set.Judge(t.Context(), in)[0].Digest == first {
		t.Error("a cell that the rule reads does not change the digest")
	}
}

func TestCostIsLimited(t *testing.T) {
	in := input(t, 0)
	table := &in.Fields[len(in.Fields)-1]
	table.Rows = slices.Repeat(table.Rows, maxSteps/4)
	if got := Of(referral(`all(rows, present(.amount))`)).Judge(t.Context(), in); len(got) != 1 || got[0].Cause != causeTooCostly {
		t.Errorf("got %+v", got)
	}
}

func TestRename(t *testing.T) {
	typ := referral(`name != "ä name" and name == patients[patient].name`, `0 < sum(rows.amount) < count(rows, .amount > extras_limit[name].amount)`)
	got := Rename(typ, func(field, column string) string { return field + column + "2" })
	for i, want := range []string{
		`name2 != "ä name" and name2 == patients[patient2].name`, `0 < sum(rows2.rowsamount2) < count(rows2, .rowsamount2 > extras_limit[name2].amount)`,
	} {
		if got[i].Check != want {
			t.Errorf("got %s, want %s", got[i].Check, want)
		}
	}
}

// BenchmarkJudge measures what 20 rules, half of which read a list of 200,000 rows, add to a document.
func BenchmarkJudge(b *testing.B) {
	typ := referral(slices.Repeat([]string{
		`start <= end`, `start >= received - 28`, `count <= 12`, `sum(rows.amount) == total`, `all(rows, .amount > 0)`, `patient in patients`,
		`name == patients[patient].name`, `town == patients[patient].town`, `total <= patients[patient].budget`, `start > patients[patient].date_of_birth`,
	}, 2)...)
	in := input(b, 200_000)
	for b.Loop() {
		if failures := Of(typ).Judge(b.Context(), in); len(failures) > 0 {
			b.Fatal(failures)
		}
	}
}
