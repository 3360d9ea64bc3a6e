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

func readFile(content []byte, o reflist.ImportOptions) (*reflist.List, reflist.Import, error) {
	return ReadFor(nil, "", content, o, "")
}

func TestRead(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, file, key, want string }{
		{"zeros", "Patient no.;Name\n007;Anna\n7;Bert\n", "", "patient_no [patient_no name] [[007 Anna] [7 Bert]]"},
		{"title", "Patients\nPrinted today\n\nName,Nr.,Ort\nAnna,1,Ulm\nBert,2,\n", "Nr.", "nr [name nr ort] [[Anna 1 Ulm] [Bert 2 ]]"},
		{"headings", "Größe,Name,name,,2026,名前\nL,a,b,c,d,e\n", "", "grosse [grosse name name_2 column_4 column_2026 column_6] [[L a b c d e]]"},
		{"repeated headings and totals", "no,name,fee\n1,Anna,2\nno,name,fee\n2,Bert,3\nTotal,,5\n", "", "no [no name fee] [[1 Anna 2] [2 Bert 3]]"},
		{"one column", "code\nA1\nA2\n", "", "code [code] [[A1] [A2]]"},
		{"final delimiters", "no;fee\n1;2;\n3;4;\n", "", "no [no fee] [[1 2] [3 4]]"},
		{"final delimiter of the headings", "no,fee,\n1,2\n3,4", "", "no [no fee] [[1 2] [3 4]]"},
		{"line break in a cell", "no,address\n1,\"Main St 1\nUlm, DE\"\n", "", "no [no address] [[1 Main St 1 Ulm, DE]]"},
		{"title above spaced headings", "Patients\nno, name\n1, Anna\n", "no", "no [no name] [[1 Anna]]"},
		{"heading with digits", "ICD10,2026\nA00,1200\n", "", "icd10 [icd10 column_2026] [[A00 1200]]"},
		{"html", "<table><tr><th>No<th>Name<tr><td>01<td>Anna</table>", "", "no [no name] [[01 Anna]]"},
	} {
		l, _, err := readFile([]byte(c.file), reflist.ImportOptions{Key: c.key})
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
		"no,name\nsecret1,a\n\nx,b\nSECRET 1,c\n":                      "same key: 2 = 5.",
		"no,name\n1,a\n,secret\n2,b\n,c\n":                             "missing in these lines: 3, 5.",
		"no,name\n1,a\n2,secret, Anna\n3,b\n4,c\n":                     "more cells than headings in these lines: 3.",
		"no,name\n1.23457E+15,secret\n":                                "cut digits off the key in these lines: 2.",
		"P001,secret\nP002,b\n":                                        "line 1 holds an entry",
		"AB4711\nCD4799\n":                                             "line 1 holds an entry",
		"DE89370400440532013000\nNL91ABNA0417164300\n":                 "line 1 holds an entry",
		"secret;1958-04-23\nEva;1960-12-25\n":                          "line 1 holds an entry",
		"no,name,town\n1,a,b\n2,secret":                                "fewer cells than headings in these lines: 3.",
		"no,name\n1,a\n2,\"secret":                                     "not closed, or joins several rows, in these lines: 3.",
		"no,name,town\n1,\"secret,Ulm\n2,b,Ulm\n3,c\",Kiel\n4,d,Ulm\n": "joins several rows, in these lines: 2.",
		"no,name,least,note\n1,a,1,200.00,\n2,b,300.00,\n":             "more cells than headings in these lines: 2.",
		"no,name,least,note\n1,a,1,200.00,\n":                          "more cells than headings in these lines: 2.",
		"Name\nRoth, Eva\nsecret, Maeve\nHolm, Jon\n":                  "line 1 may be a title",
		"no,name,,no,name\n1,a,,2,secret\n":                            "side by side",
		"no,name\nP-1,a\nP–1,b\n":                                      "same key: 2 = 3.",
		"no,name\n":                                                    "no entries",
		"no\n" + strings.Repeat("1\n", MaxRows+1):                      "more than 200000 rows",
		"no\n" + strings.Repeat("1\n", 20*MaxRows):                     "more than 200000 rows",
		"no\n" + strings.Repeat("1", MaxBytes+1<<20):                   "the limit for a list",
	} {
		_, _, err := readFile([]byte(file), reflist.ImportOptions{})
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(strings.ToLower(err.Error()), "secret") {
			t.Errorf("%.40q: got %v, want %q and no cell", file, err, want)
		}
	}
	if _, _, err := readFile([]byte("no\n1\n"), reflist.ImportOptions{Key: "other"}); doc.CodeOf(err) != doc.Invalid {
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
	l, preview, err := readFile(file.Bytes(), reflist.ImportOptions{})
	check(err)
	if got, want := fmt.Sprint(l.Rows(), preview.SkippedLines), "[[000042 C-001-007 1980-03-04 1234.567]] [3]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
