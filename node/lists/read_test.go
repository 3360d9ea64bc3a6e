package lists

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
)

func TestRead(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, file, key, want string }{
		{"zeros", "Patient no.;Name\n007;Anna\n7;Bert\n", "", "patient_no [patient_no name] [[007 Anna] [7 Bert]]"},
		{"title", "Patients\nPrinted today\n\nName,Nr.,Ort\nAnna,1,Ulm\nBert,2\n", "Nr.", "nr [name nr ort] [[Anna 1 Ulm] [Bert 2 ]]"},
		{"headings", "Größe,Name,name,,2026,名前\nL,a,b,c,d,e\n", "", "grosse [grosse name name_2 column_4 column_2026 column_6] [[L a b c d e]]"},
		{"repeated headings and totals", "no,name,fee\n1,Anna,2\nno,name,fee\n2,Bert,3\nTotal,,5\n", "", "no [no name fee] [[1 Anna 2] [2 Bert 3]]"},
		{"one column", "code\nA1\nA2\n", "", "code [code] [[A1] [A2]]"},
		{"html", "<table><tr><th>No<th>Name<tr><td>01<td>Anna</table>", "", "no [no name] [[01 Anna]]"},
	} {
		l, _, err := Read([]byte(c.file), reflist.ImportOptions{Key: c.key})
		if err != nil {
			t.Errorf("%s: %v", c.name, err)
		} else if got := fmt.Sprint(l.KeyColumn(), " ", l.Columns(), l.Rows()); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestRead_Refusals(t *testing.T) {
	t.Parallel()
	for file, want := range map[string]string{
		"no,name\nsecret1,a\n\nx,b\nSECRET 1,c\n":    "same key: 2 = 5.",
		"no,name\n1,a\n,secret\n2,b\n,c\n":           "missing in these lines: 3, 5.",
		"no,name\n1,a\n2,secret, Anna\n3,b\n4,c\n":   "more cells than headings in these lines: 3.",
		"no,name\n1.23457E+15,secret\n":              "cut digits off the key in these lines: 2.",
		"P001,secret\nP002,b\n":                      "line 1 holds an entry",
		"no,name\n":                                  "no entries",
		"no\n" + strings.Repeat("1\n", MaxRows+1):    "more than 200000 rows",
		"no\n" + strings.Repeat("1\n", 20*MaxRows):   "more than 200000 rows",
		"no\n" + strings.Repeat("1", MaxBytes+1<<20): "the limit for a list",
	} {
		_, _, err := Read([]byte(file), reflist.ImportOptions{})
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(strings.ToLower(err.Error()), "secret") {
			t.Errorf("%.40q: got %v, want %q and no cell", file, err, want)
		}
	}
	if _, _, err := Read([]byte("no\n1\n"), reflist.ImportOptions{Key: "other"}); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("an unknown key column gives %v", err)
	}
}

func TestRead_Workbook(t *testing.T) {
	t.Parallel()
	book := excelize.NewFile()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	check(book.SetSheetRow("Sheet1", "A1", &[]any{"No", "Case", "Born", "Fee"}))
	check(book.SetSheetRow("Sheet1", "A2", &[]any{42, 1007, time.Date(1980, 3, 4, 0, 0, 0, 0, time.UTC), 1234.567}))
	check(book.SetSheetRow("Sheet1", "A3", &[]any{43, 1008}))
	check(book.SetRowVisible("Sheet1", 3, false))
	for cell, format := range map[string]string{"A2": "000000", "B2": `"C-"000\-000`, "C2": "m/d/yy", "D2": "#,##0.00"} {
		style, err := book.NewStyle(&excelize.Style{CustomNumFmt: &format})
		check(err)
		check(book.SetCellStyle("Sheet1", cell, cell, style))
	}
	file, err := book.WriteToBuffer()
	check(err)
	l, preview, err := Read(file.Bytes(), reflist.ImportOptions{})
	check(err)
	if got, want := fmt.Sprint(l.Rows(), preview.SkippedLines), "[[000042 C-001-007 1980-03-04 1234.567]] [3]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
