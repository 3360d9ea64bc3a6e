package list_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestDamagedCellsAreNotTakenSilently(t *testing.T) {
	t.Parallel()
	const first, second = "DE92999900000012345601", "DE66999900000055500011"
	for name, c := range map[string]struct{ rows, suppliers, notes string }{
		"placeholders": {"n/a;Anker AG;;;;\nNaN;Boje AG;;;;\nNULL;Kai AG;;;;", "/Anker AG// 0|/Boje AG// 0|/Kai AG// 0", ""},
		"errors": {
			"#N/A;Anker AG;#DIV/0!;DE;;\n#NV;Boje AG;;DE;;\n#12;#1 Tools Ltd;;DE;;", "/Anker AG// 0|/Boje AG// 0|#12/#1 Tools Ltd// 0",
			"2 error #N/A|2 error #DIV/0!|3 error #NV",
		},
		"account of a lost supplier": {
			"1;Anker AG;;DE;;" + first + "\n#REF!;#REF!;;DE;;" + second + "\n;;;;;" + second, "1/Anker AG// 1",
			"3 error #REF!|3 error #REF!|3 no-name |4 no-name ",
		},
		"points":    {"70.011;Anker AG;;DE;;\n70.012;Boje AG;;DE;;", "70.011/Anker AG// 0|70.012/Boje AG// 0", "2 grouped 70.011"},
		"postcodes": {"1;Anker AG;34.117;DE;;\n2;Boje AG;1067.0;DE;;\n3;Hamn AB;114 551;SE;;", "1/Anker AG/34117/ 0|2/Boje AG/01067/ 0|3/Hamn AB/114 551/ 0", ""},
		"currencies": {
			"1;Anker AG;;DE;Taler;\n2;Boje AG;;DE;-;\n3;Kai AG;;DE;CHF;", "1/Anker AG// 0|2/Boje AG// 0|3/Kai AG//CHF 0", "2 currency Taler",
		},
	} {
		r := read(t, name, []byte("Supplier number;Name;Postcode;Country;Currency;IBAN\n"+c.rows+"\n"))
		var suppliers, notes []string
		for _, s := range r.Suppliers {
			suppliers = append(suppliers, fmt.Sprintf("%s/%s/%s/%s %d", s.Number, s.Name, s.Postcode, s.Currency, len(s.Accounts)))
		}
		for _, s := range append(r.Doubts, r.Skipped...) {
			notes = append(notes, fmt.Sprintf("%d %s %s", s.Line, s.Reason, s.Value))
		}
		if strings.Join(suppliers, "|") != c.suppliers || strings.Join(notes, "|") != c.notes {
			t.Errorf("%s: got %q with the notes %q", name, suppliers, notes)
		}
	}
}
