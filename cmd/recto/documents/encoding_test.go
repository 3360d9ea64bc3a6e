package documents

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/htmlindex"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

func encodeText(t *testing.T, name, text string) string {
	t.Helper()
	e, err := htmlindex.Get(name)
	if err == nil {
		text, err = e.NewEncoder().String(text)
	}
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func TestGuessedEncodingIsReported(t *testing.T) {
	for _, c := range [][3]string{
		{"windows-1252", "Lieferant;Ort;Betrag\nBäckerei Größe;Köln;120,50 €\nMüller Söhne;Fürth;99,00 €\n", "Bäckerei Größe"},
		{"windows-1250", "Szállító;Város;Összeg\nTűzoltó Kft.;Győr;120,50\nErdős Műhely Bt.;Hódmezővásárhely;99,00\n", "Tűzoltó Kft."},
		{"windows-1250", "Dobavljač;Grad;Iznos\nPekara Perić d.o.o.;Čakovec;120,50\nĐurđević transport;Đakovo;99,00\n", "Pekara Perić"},
		{"windows-1254", "Tedarikçi;Şehir;Tutar\nYıldız Gıda A.Ş.;İstanbul;120,50\nDoğan İnşaat;Eskişehir;99,00\n", "Yıldız Gıda A.Ş."},
		{"windows-1257", "Tiekėjas;Miestas;Suma\nUAB Žalioji girėnė;Šiauliai;120,50\nUAB Ąžuolų baldai;Panevėžys;99,00\n", "Žalioji girėnė"},
		{"iso-8859-2", "Dostawca;Miasto;Kwota\nŚląskie Zakłady Mięsne;Dąbrowa Górnicza;120,50\nKsięgarnia Źródło;Łódź;99,00\n", "Śląskie Zakłady"},
		{"iso-8859-15", "Fournisseur;Ville;Montant\nCœur de bœuf SARL;Nîmes;120,50 €\nLes Sœurs Hélène;Besançon;15,20 €\n", "Cœur de bœuf"},
	} {
		file := encodeText(t, c[0], c[1])
		out := runExtractOn(t, file, "--format", "text")
		if !strings.Contains(out, "encoding was guessed as") || c[0] == "windows-1252" && !strings.Contains(out, c[2]) {
			t.Errorf("%s without a choice:\n%s", c[2], out)
		}
		if out = runExtractOn(t, file, "--format", "text", "--encoding", c[0]); strings.Contains(out, "guessed") || !strings.Contains(out, c[2]) {
			t.Errorf("%s with --encoding:\n%s", c[2], out)
		}
	}
	const invoice = "INVOICE\n\nFrom: Peri\xe6 Design Ltd\nTo: Globex Corporation\n\nInvoice number: 1001\nDate: 15 March 2026\n\nTotal: 720.00 GBP\n"
	if out := runExtractOn(t, invoice); !strings.Contains(out, "seller_name is unverified") || strings.Contains(out, "--suppliers") {
		t.Errorf("a garbled name is accepted, or suggested for the supplier list:\n%s", out)
	}
	if out := runExtractOn(t, "text", "--encoding", "klingon"); !strings.Contains(out, `the encoding "klingon" is unknown`) {
		t.Errorf("an unknown name:\n%s", out)
	}
}

func TestTableInTextFile(t *testing.T) {
	t.Chdir(t.TempDir())
	const schema = `{"type": "array", "items": {"type": "object", "properties": {"site": {"type": "string", "title": "Site"},
		"item": {"type": "string", "title": "Item"}, "bin": {"type": "string", "title": "Bin"}}}}`
	const legacy = "Site,Item,Bin\nLeeds,Bolts,A1\nYork,Peri\xe6,B2\n"
	for _, c := range []struct {
		text, flags, siteDefault string
		want                     []string // nil if the table is doubtful
	}{
		{"Site,Item,Bin\nLeeds,=\"00123\",A1\nYork,=\"00456\",B2\n", "", "", []string{"00123", "00456"}},
		{"Site\tItem\tBin\nLeeds\tBolts\tA1\nYork\t\"\tB2\nHull\t\"\tC3\nEly\tPins\tD4\n", "", "", []string{"Bolts", `"`, `"`, "Pins"}},
		{legacy, "", "", nil},
		{legacy, "--encoding cp1250", "koi8-r", []string{"Bolts", "Perić"}},
		{legacy, "", "cp1250", []string{"Bolts", "Perić"}},
	} {
		for name, content := range map[string]string{"schema.json": schema, "table.csv": c.text} {
			if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		t.Setenv("RECTO_READING_ENCODING", c.siteDefault)
		code, stdout, stderr := runWithSchema(c.flags + " table.csv")
		var rows []struct{ Item string }
		if err := json.Unmarshal([]byte(stdout), &rows); err != nil {
			t.Fatal(err, stderr)
		}
		var got []string
		for _, r := range rows {
			got = append(got, r.Item)
		}
		if c.want != nil && !slices.Equal(got, c.want) || c.want == nil && (code == cli.ExitOK || !strings.Contains(stderr, "encoding")) {
			t.Errorf("%q %s: code %d with %q\n%s", c.text, c.flags, code, got, stderr)
		}
	}
}

// Some letters of this DOS code page do not exist in the encoding that is guessed for it.
func TestWrongGuessIsNoRefusal(t *testing.T) {
	file := "M\x81ller B\x81robedarf GmbH\r\nHauptstra\xe1e 5, 80331 M\x81nchen\r\nRechnung f\x81r B\x81cher\r\n"
	if out := runExtractOn(t, file, "--format", "text"); !strings.Contains(out, "encoding was guessed as") || !strings.Contains(out, "GmbH") {
		t.Error(out)
	}
}
