package list_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/review/suppliers/list"
)

// summary writes suppliers as "number name accounts", with the last four characters of each IBAN.
func summary(all []masterdata.Supplier) string {
	var out []string
	for _, s := range all {
		line := s.Number + " " + s.Name
		for _, a := range s.Accounts {
			if masterdata.LooksLikeIBAN(a.Number) {
				a.Number = a.Number[len(a.Number)-4:]
			}
			if line += " " + a.Number; a.Former {
				line += "(former)"
			} else if a.ValidUntil != "" {
				line += "(" + a.ValidUntil + ")"
			}
		}
		if s.IsBlocked() {
			line += " blocked"
		}
		out = append(out, strings.TrimSpace(line))
	}
	return strings.Join(out, "; ")
}

func TestExportedLists(t *testing.T) {
	t.Parallel()
	const plain = "70011 Kranich Bürotechnik GmbH 5601%s; 70012 Schreinerei Gößler & Söhne KG 0011%s; 70013 Fuchsbau Logistik AG 0033%s"
	for name, want := range map[string]string{
		"account-expired": fmt.Sprintf(plain, " 0099(2024-12-31)", "", ""),
		"account-former":  fmt.Sprintf(plain, " 0099(former)", " 0001(former)", " 0002(former)"),
		"blocked":         fmt.Sprintf(plain, " blocked", "", ""),
		"name-2":          fmt.Sprintf(plain, "", "", ""),
		"two-numbers":     fmt.Sprintf(plain, "", "", ""),
		"card-codes":      strings.ReplaceAll(fmt.Sprintf(plain, "", "", ""), "7001", "V7001"),
		"third-parties":   "SU2611-00000 Kranich Bürotechnik GmbH; SU2611-00001 Schreinerei Gößler & Söhne KG; SU2611-00002 Fuchsbau Logistik AG",
	} {
		b, err := os.ReadFile("testdata/" + name + ".csv")
		if err != nil {
			t.Fatal(err)
		}
		if got := summary(read(t, name, b).Suppliers); got != want {
			t.Errorf("%s:\n got %s\nwant %s", name, got, want)
		}
	}
}

func TestColumnVariants(t *testing.T) {
	t.Parallel()
	const a, b = "DE04999900000000004711", "DE76999900000000081500"
	for name, c := range map[string]struct{ text, want string }{
		"payment block key":          {"Kreditor;Name;Zahlsperre\n1001;Anker KG;A\n1002;Brise AG;\n", "1001 Anker KG blocked; 1002 Brise AG"},
		"yes and no":                 {"Vendor No.,Name,On Hold\n1001,Anker KG,Yes\n1002,Brise AG,No\n", "1001 Anker KG blocked; 1002 Brise AG"},
		"inactive":                   {"Kreditor;Name;Aktiv\n1001;Anker KG;nein\n1002;Brise AG;ja\n", "1001 Anker KG blocked; 1002 Brise AG"},
		"status":                     {"Kreditor;Name;Status\n1001;Anker KG;gesperrt\n1002;Brise AG;geprüft\n", "1001 Anker KG blocked; 1002 Brise AG"},
		"block with an end":          {"Konto;Name;Zahlungssperre bis;Mahnsperre bis\n1001;Anker KG;31122998;\n1002;Brise AG;31122020;31122998\n", "1001 Anker KG blocked; 1002 Brise AG"},
		"one row per account":        {"Kreditor;Name;IBAN;gültig bis\n1001;Anker KG;" + a + ";31.12.2024\n1001;Anker KG;" + b + ";31.12.9999\n", "1001 Anker KG 4711(2024-12-31) 1500"},
		"unnumbered pairs":           {"Kreditor;Name;IBAN;Valid to;IBAN;Valid to\n1001;Anker KG;" + a + ";;" + b + ";2024-06-30 00:00:00\n", "1001 Anker KG 4711 1500(2024-06-30)"},
		"spreadsheet date":           {"Kreditor;Name;IBAN;Valid until\n1001;Anker KG;" + a + ";45657\n", "1001 Anker KG 4711(2024-12-31)"},
		"unreadable date":            {"Kreditor;Name;IBAN;Valid until\n1001;Anker KG;" + a + ";99.99.24\n", "1001 Anker KG 4711(former)"},
		"end of an address":          {"Kreditor;Name;IBAN;Adresse Gültig bis\n1001;Anker KG;" + a + ";31122020\n", "1001 Anker KG 4711"},
		"former account first":       {"Kreditor;Name;Previous IBAN;IBAN\n1001;Anker KG;" + a + ";" + b + "\n", "1001 Anker KG 1500 4711(former)"},
		"domestic account":           {"Lieferantennummer;Name;Kontonummer;BLZ\n1001;Anker KG;4711000;99990000\n", "1001 Anker KG 999900004711000"},
		"domestic account alone":     {"Name;Sort code;Account number\nAnker Ltd;12-34-56;01234567\n", "Anker Ltd 12345601234567"},
		"ledger and bank account":    {"Konto;Name;BLZ;Kontonummer\n70001;Anker KG;99990000;4711000\n", "70001 Anker KG 999900004711000"},
		"account number of a ledger": {"Kontonummer;Name;IBAN\n70001;Anker KG;" + a + "\n", "70001 Anker KG 4711"},
		"Czech account":              {"Kód;Název;Číslo účtu\nD1;Kotva s.r.o.;19-2000145399/0800\n", "D1 Kotva s.r.o. 1920001453990800"},
		"name in two columns":        {"LIFNR;NAME2;NAME1\n1001;Bürotechnik GmbH;Kranich\n1002;z. Hd. Frau Lund;Jana Ohlsen\n1003;& Co. KG;Brise GmbH\n", "1001 Kranich Bürotechnik GmbH; 1002 Jana Ohlsen; 1003 Brise GmbH & Co. KG"},
		"two rows of headings":       {"CardCode;CardName;CardType;Frozen\nCardCode;CardName;CardType;frozenFor\nV1;Anker KG;cSupplier;tYES\nC1;Brise AG;cCustomer;tNO\n", "V1 Anker KG blocked"},
		"L for Lieferant":            {"Nr;Name;Typ\n1001;Anker KG;L\n", "1001 Anker KG"},
		"long values":                {"Kreditor;Name;Ort\n1001;Anker KG;" + strings.Repeat("x", 201) + "\n1002;" + strings.Repeat("x", 201) + ";Kiel\n", "1001 Anker KG"},
	} {
		if got := summary(read(t, name, []byte(c.text)).Suppliers); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}

func TestTooManyRows(t *testing.T) {
	t.Parallel()
	_, err := list.Read("x.csv", []byte("Kreditor;Name\n"+strings.Repeat("7001;Anker\n", 200_001)), list.Options{})
	if doc.CodeOf(err) != doc.TooLarge {
		t.Errorf("got %v, want TooLarge", err)
	}
}
