package lists

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/rules"
)

// formatted is a numeric cell of a workbook.
type formatted struct {
	number float64
	format string
}

// workbook returns an .xlsx file whose cells are texts or formatted numbers. edit may be nil.
func workbook(t *testing.T, edit func(*excelize.File) error, rows ...[]any) string {
	t.Helper()
	book := excelize.NewFile()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	for i, row := range rows {
		for k, content := range row {
			cell := fmt.Sprintf("%c%d", 'A'+k, i+1)
			if n, ok := content.(formatted); ok {
				style, err := book.NewStyle(&excelize.Style{CustomNumFmt: &n.format})
				check(err)
				check(book.SetCellStyle("Sheet1", cell, cell, style))
				content = n.number
			}
			check(book.SetCellValue("Sheet1", cell, content))
		}
	}
	if edit != nil {
		check(edit(book))
	}
	file, err := book.WriteToBuffer()
	check(err)
	return file.String()
}

type oneList struct{ list *reflist.List }

func (o oneList) List(context.Context, string) (*reflist.List, error) { return o.list, nil }

// judge returns "passes", "fails" or the cause for a form whose values are verified. printed, NAME=TEXT, replaces one of them.
func judge(t *testing.T, l *reflist.List, check, printed string) string {
	t.Helper()
	typ, fields := doc.Type{Rules: []doc.Rule{{Check: check, Message: "Wrong."}}}, []doc.Field{
		{Name: "patient", Type: doc.Identifier, Value: "004711"}, {Name: "name", Type: doc.Name, Value: "Maeve Berg"},
		{Name: "date", Type: doc.Date, Value: "2026-12-22"}, {Name: "born", Type: doc.Date, Value: "1958-04-23"},
		{Name: "fee", Type: doc.Money, Value: "57.70"}, {Name: "rate", Type: doc.Percent, Value: "19"},
	}
	for i, f := range fields {
		if text, ok := strings.CutPrefix(printed, f.Name+"="); ok {
			fields[i].Value, _ = value.Canonical(f.Type, text, value.Hints{})
		}
		typ.Fields, fields[i].Accepted = append(typ.Fields, doc.FieldSpec{Name: f.Name, Type: f.Type}), true
	}
	set, err := rules.Compile(typ)
	if err != nil {
		t.Fatal(err)
	}
	switch failures := set.Judge(t.Context(), rules.Input{Fields: fields, Lists: oneList{l}}); {
	case len(failures) == 0:
		return "passes"
	case failures[0].Cause != "":
		return failures[0].Cause
	}
	return "fails"
}

func TestRulesReadImportedLists(t *testing.T) {
	t.Parallel()
	const passes, fails, similar, omitted = "passes", "fails", "may be meant", "hidden row, or above"
	withCell := func(heading string, cell any) string {
		return workbook(t, nil, []any{"Patient", heading}, []any{"004711", cell})
	}
	withKey := func(key any) string { return workbook(t, nil, []any{"Patient", "Reason"}, []any{key, "unpaid"}) }
	merged := workbook(t, func(b *excelize.File) error { return b.MergeCell("Sheet1", "B2", "B3") },
		[]any{"Patient", "Block"}, []any{"004799", "unpaid"}, []any{"004711"})
	hidden := workbook(t, func(b *excelize.File) error { return b.SetRowVisible("Sheet1", 2, false) },
		[]any{"Patient", "Ward"}, []any{"004711", "A"}, []any{"004799", "B"})
	const excelXML = `<Workbook><Styles><Style ID="p"><NumberFormat Format="Percent"/></Style><Style ID="s"><NumberFormat Format="Standard"/></Style></Styles>` +
		`<Worksheet Name="a"><Table><Row><Cell><Data>Patient</Data></Cell><Cell><Data>Rate</Data></Cell><Cell><Data>Fee</Data></Cell></Row>` +
		`<Row><Cell><Data>004711</Data></Cell><Cell StyleID="p"><Data Type="Number">0.19</Data></Cell>` +
		`<Cell StyleID="s"><Data Type="Number">57.7</Data></Cell></Row></Table></Worksheet></Workbook>`
	for _, c := range []struct{ name, file, check, printed, want string }{
		{"percentage as a limit", withCell("Rate", formatted{0.25, "0%"}), "rate >= l[patient].rate", "", fails},
		{"equal percentage", withCell("Rate", formatted{0.19, "0%"}), "rate == l[patient].rate", "", passes},
		{"named formats", excelXML, "rate == l[patient].rate and fee == l[patient].fee", "", passes},
		{"binary noise", withCell("Fee", formatted{57.699999999999996, "0.00"}), "fee <= l[patient].fee", "", passes},
		{"three decimals", withCell("Fee", formatted{1.125, "0.000"}), "fee >= l[patient].fee and l[patient].fee < 2", "", passes},
		{"three decimals without a format", withCell("Fee", 1.125), "fee > 0 and l[patient].fee < 2", "", passes},
		{"date with a time", withCell("Until", formatted{46400.5, "dd.mm.yyyy hh:mm"}), "date <= l[patient].until", "", passes},
		{"merged cell", merged, "not present(l[patient].block)", "", fails},
		{"order of the column", "Patient,Born\n004711,03/04/1958\n004799,25/12/1960\n", "born == l[patient].born", "born=1958-04-03", passes},
		{"unknown order", "Patient,Born\n004711,03/04/1958\n", "born != l[patient].born", "", "ambiguous"},
		{"midnight", "Patient;Born\n004711;23.04.1958 00:00:00\n", "born == l[patient].born", "", passes},
		{"currency sign", "Patient;Cap\n004711;100,00 €\n", "fee <= l[patient].cap", "", passes},
		{"per cent sign", "Patient;Rate\n004711;19%\n", "rate == l[patient].rate", "", passes},
		{"plain rate", "Patient,Rate\n004711,19\n", "rate == l[patient].rate", "", passes},
		{"logical value", "Patient;Active\n004711;WAHR\n", "l[patient].active and fee > 0", "", passes},
		{"one as an answer", "Patient;Active\n004711;1\n", "l[patient].active", "", passes},
		{"number as a text", "Patient;Code\n004711;12.345.678\n", `l[patient].code == "12.345.678"`, "", passes},

		{"space", "Patient\n 004711\n004799\n", "patient not in l", "", fails},
		{"direction mark", "Patient\n\u200e004711\n004799\n", "patient not in l", "", fails},
		{"dash in the document", "Patient\nP-4711\nP-4799\n", "patient not in l", "patient=P–4711", fails},
		{"dash in the list", "Patient\nP\u20114711\nP-4799\n", "patient not in l", "patient=P-4711", fails},
		{"apostrophe", "Name\nMaeve O'Connell\nEva Roth\n", "name not in l", "name=Maeve O’Connell", fails},
		{"sharp s", "Name\nJan Weiß\nEva Roth\n", "name not in l", "name=JAN WEISS", fails},
		{"decimal zero", "Patient;Reason\n4711.0;a\n4799.0;b\n", "patient not in l", "patient=4711", fails},
		{"decimal zero among codes", "Patient;Reason\n4711.0;a\nP4799;b\n", "patient not in l", "patient=4711", similar},
		{"thousands", "Patient,Reason\n\"104,711\",a\n\"104,799\",b\n", "patient in l", "patient=104711", passes},
		{"number format", withKey(formatted{123456789, "###-##-####"}), "patient not in l", "patient=123-45-6789", fails},
		{"prefix in the format", withKey(formatted{4711, `"P-"0`}), "patient not in l", "patient=P-4711", fails},
		{"padded number", withKey(formatted{4711, "000000"}), "patient in l", "", passes},
		{"lost zeros", withKey(4711), "patient not in l", "", similar},
		{"zeros that count", "Patient\n004799\n4711\n", "patient not in l", "", passes},
		{"apostrophe in a cell", "Patient,Name\n004711,Maeve O'Connell\n", "name == l[patient].name", "name=Maeve O’Connell", passes},
		{"Turkish capitals", "Patient,Name\n004711,Işık Yıldız\n", "name == l[patient].name", "name=IŞIK YILDIZ", passes},
		{"decomposed accents", "Patient,Name\n004711,Rene\u0301 Mu\u0308ller\n", "name == l[patient].name", "name=René Müller", passes},

		{"hidden row", hidden, "patient not in l", "", omitted},
		{"names without a heading", "Maeve Berg\nEva Roth\n", "name not in l", "", omitted},
	} {
		l, _, err := readFile([]byte(c.file), reflist.ImportOptions{})
		if err != nil {
			t.Errorf("%s: %v", c.name, err)
		} else if got := judge(t, l, c.check, c.printed); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q for %q, want %q", c.name, got, l.Rows(), c.want)
		}
	}
}
