package extract_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

const germanStatement = `
Fördebank eG
Kontoauszug 1/2027

Bu-Tag   Wert     Vorgang                            Betrag in EUR
                  alter Kontostand                      1.000,00 H
29.12.   30.12.   Lastschrift Stadtwerke                  120,00 S
                  Abschlag 40,00 je Monat
30.12.   30.12.   Übertrag                              2.000,00 S
                  Übertrag auf Blatt 2                  1.120,00 S
\f
Fördebank eG
Bu-Tag   Wert     Vorgang                            Betrag in EUR
                  Übertrag von Blatt 1                  1.120,00 S
04.01.   04.01.   Saldo der Abschlussposten                 5,50 S
05.01.   05.01.   Gutschrift Kunde                        100,00 H
                  neuer Kontostand                      1.025,50 S

                  Kreditlimit                           5.000,00
`

const britishStatement = `
Riverside Savings Bank
Your statement                   1 August 2026 to 31 August 2026
Page 1 of 1

Date      Details                      Paid out    Paid in     Balance
01 Aug    Balance brought forward                               410.55
03 Aug    Direct debit
          Water company                   31.20
          Card payment
          Balance transfer               500.00                 120.65 OD
07 Aug    Salary                                  1,905.00    1,784.35
31 Aug    Balance carried forward                             1,784.35
`

// statementSamples holds statements, and their transactions as "date amount description".
var statementSamples = []struct {
	name, text, opening, closing string
	want                         []string
}{
	{"marks, two pages, new year", germanStatement, "1000.00", "-1025.50", []string{
		"2026-12-29 -120.00 Lastschrift Stadtwerke Abschlag 40,00 je Monat", "2026-12-30 -2000.00 Übertrag",
		"2027-01-04 -5.50 Saldo der Abschlussposten", "2027-01-05 100.00 Gutschrift Kunde",
	}},
	{"columns, each day printed once", britishStatement, "410.55", "1784.35", []string{
		"2026-08-03 -31.20 Direct debit Water company", "2026-08-03 -500.00 Card payment Balance transfer", "2026-08-07 1905.00 Salary",
	}},
	{"French, overdrawn", `
Banque du Littoral
RELEVÉ DE COMPTE

Date    Nature des opérations               Valeur        Débit       Crédit
        SOLDE DEBITEUR AU 31.10.2026                     250,00
05.11   VIR SEPA CLIENT                     05.11                   12 400,00
06.11   PRLV TOTAL ENERGIES                 07.11      1 090,10
        TOTAL DES OPERATIONS                           1 090,10     12 400,00
        SOLDE CREDITEUR AU 30.11.2026                               11 059,90
`, "-250.00", "11059.90", []string{"2026-11-05 12400.00 VIR SEPA CLIENT", "2026-11-06 -1090.10 PRLV TOTAL ENERGIES"}},
	{"sections, month first", `
First Harbor Bank
Checking account statement       March 1, 2026 through March 31, 2026
Beginning balance          $1,000.00
Deposits                   $300.00
Ending balance             $1,225.00

Deposits and additions
Date     Description                Amount
03/02    Customer payment          $300.00
Total deposits                     $300.00

Electronic withdrawals
Date     Description                Amount
03/14    Insurance                   75.00

Daily ending balance
Date                                Amount
03/14                             1,225.00
`, "1000.00", "1225.00", []string{"2026-03-02 300.00 Customer payment", "2026-03-14 -75.00 Insurance"}},
	{"newest first, signs from the running balance, no title", `
Harbor Pay
Opening balance      Money out      Money in      Closing balance
€100.00              €30.00         €50.00        €120.00

Date           Description            Amount       Balance
2026-05-20     Refund                  50.00        120.00
2026-05-03     Hosting                 30.00         70.00
`, "100.00", "120.00", []string{"2026-05-20 50.00 Refund", "2026-05-03 -30.00 Hosting"}},
	{"Swiss", `
Seebank AG
Kontoauszug 01.06.2026 - 30.06.2026
Datum      Text                 Belastung    Gutschrift    Valuta          Saldo
01.06.26   Saldovortrag                                                12'000.00
10.06.26   Zahlung Miete         2'500.00                  10.06.26     9'500.00
           Umsatztotal           2'500.00          0.00
30.06.26   Schlusssaldo                                                 9'500.00
`, "12000.00", "9500.00", []string{"2026-06-10 -2500.00 Zahlung Miete"}},
	{"no transactions", "Fördebank eG\nKontoauszug 3/2026\nKontostand am 01.03.2026     10,00\nKontostand am 31.03.2026     10,00", "10.00", "10.00", nil},
}

// answerText extracts a document whose pages are separated by `\f`, with the built-in types and own.
func answerText(t testing.TB, text string, own ...doc.Type) doc.Result {
	t.Helper()
	words := extract.WordsFromPages(fixturetest.Pages(strings.Split(text, `\f`)...))
	out, err := extract.New(extract.Config{OCR: noOCR{}}).Answer(words, extract.Question{Types: append(types.Shipped(), own...)})
	if err != nil {
		t.Fatal(err)
	}
	return out.Result
}

// columnValues returns the values of the given columns in each row of a table, joined by spaces.
func columnValues(r doc.Result, table string, columns ...string) (out []string) {
	for _, row := range fixturetest.Field(r.Fields, table).Rows {
		var values []string
		for _, c := range columns {
			values = append(values, fixturetest.Field(row, c).Value)
		}
		out = append(out, strings.Join(values, " "))
	}
	return out
}

func TestBankStatements(t *testing.T) {
	t.Parallel()
	for _, s := range statementSamples {
		t.Run(s.name, func(t *testing.T) {
			r := answerText(t, s.text)
			got := []string{r.Type, string(r.Route), fixturetest.Field(r.Fields, "opening_balance").Value, fixturetest.Field(r.Fields, "closing_balance").Value}
			if want := []string{"bank_statement", "local", s.opening, s.closing}; !slices.Equal(got, want) {
				t.Errorf("got %q, want %q; warnings %q", got, want, r.Warnings)
			}
			if got := columnValues(r, "transactions", "date", "amount", "description"); !slices.Equal(got, s.want) {
				t.Errorf("transactions = %q, want %q", got, s.want)
			}
			if r.SellerName() != "" || r.Facts().Gross != "" {
				t.Errorf("a statement has a supplier or total to book: %+v", r.Facts())
			}
			if i := slices.IndexFunc(r.UnverifiedFields(), func(name string) bool { return strings.HasSuffix(name, ".amount") || strings.HasSuffix(name, "date") }); i >= 0 {
				t.Errorf("%s is unverified", r.UnverifiedFields()[i])
			}
		})
	}
}

func TestStatementsThatNeedReview(t *testing.T) {
	t.Parallel()
	firstPage, _, _ := strings.Cut(germanStatement, `\f`)
	for name, c := range map[string]struct{ text, warning string }{
		"misread amount":        {strings.Replace(germanStatement, "120,00 S", "128,00 S", 1), "add up to -1033.50"},
		"estimated amount":      {strings.Replace(germanStatement, "    120,00 S", "ca. 120,00 S", 1), ""},
		"limit":                 {strings.Replace(germanStatement, "  120,00 S", "< 120,00 S", 1), ""},
		"last page missing":     {firstPage, ""},
		"no year":               {strings.Replace(germanStatement, " 1/2027", "", 1), "year"},
		"wrong running balance": {strings.Replace(britishStatement, "120.65", "126.65", 1), "running balance"},
		"one page of three":     {strings.Replace(britishStatement, "1 of 1", "1 of 3", 1), "only 1 of"},
	} {
		r := answerText(t, c.text)
		if r.Type != "bank_statement" || r.Route != doc.RouteReview || r.Field("transactions").Accepted {
			t.Errorf("%s: type %s, route %s", name, r.Type, r.Route)
		}
		if c.warning != "" && !slices.ContainsFunc(r.Notices(), func(n doc.Notice) bool { return n.Asks && strings.Contains(n.Text, c.warning) }) {
			t.Errorf("%s: warnings %q lack %q", name, r.Warnings, c.warning)
		}
	}
}

func TestBalanceIsCheckedAfterCorrections(t *testing.T) {
	t.Parallel()
	statement := fixturetest.Type(t, "bank_statement")
	for closing, holds := range map[string]bool{"-1033.50": true, "-1033.51": false} {
		r := answerText(t, strings.Replace(germanStatement, "120,00 S", "128,00 S", 1))
		validate.ResetSumChecks(r.Fields)
		r.Field("closing_balance").Value = closing
		table := fixturetest.Field(validate.Fields(statement, r.Fields), "transactions")
		if slices.Contains(table.Checks, validate.Sum) != holds || slices.Contains(table.FailedChecks, validate.Sum) == holds {
			t.Errorf("closing balance %s: passed %q, failed %q", closing, table.Checks, table.FailedChecks)
		}
	}
}

const supplierStatement = `
Kranich Office Supplies Ltd
Statement of account

Date          Details              Debit     Credit    Balance
01/05/2026    Opening balance                           100.00
14/05/2026    Invoice 4711        250.00                350.00
20/05/2026    Payment received               100.00     250.00
              Closing balance                           250.00
`

func TestOtherDocumentsWithBalances(t *testing.T) {
	t.Parallel()
	if r := answerText(t, supplierStatement); r.Type != "notice" {
		t.Errorf("a supplier's statement has the type %s", r.Type)
	}
	bill := "Harbor Telecom\nInvoice\nInvoice number 4711\nPrevious balance    40.00\nDate         Description       Amount\n" +
		"14/05/2026   Payment           -40.00\n20/05/2026   Monthly plan       45.00\nNew balance                     45.00"
	if r := answerText(t, bill); r.Type == "bank_statement" {
		t.Error("an invoice with a previous balance is taken for a bank statement")
	}
}

func TestCustomTypesTakePrecedence(t *testing.T) {
	t.Parallel()
	number := []doc.FieldSpec{{Name: "number", Type: doc.Identifier}}
	for _, c := range []struct{ heading, keyword, want string }{
		{"2. Mahnung", "Mahnung", "own"},
		{"Lieferschein", "Lieferschein", "own"},
		{"Kontoauszug", "kontoauszug", "own"},
		{"Order confirmation", "order", "notice"},
	} {
		text := "Kranich GmbH\n\n" + c.heading + "\n\nRechnungsnummer 4711\nGesamtbetrag   119,00 EUR"
		if r := answerText(t, text, doc.Type{Name: "own", Keywords: []string{c.keyword}, Fields: number}); r.Type != c.want {
			t.Errorf("heading %q, keyword %q: type %s, want %s", c.heading, c.keyword, r.Type, c.want)
		}
	}
	own := doc.Type{Name: "account_sheet", Fields: []doc.FieldSpec{
		{Name: "from", Type: doc.Money, Labels: []string{"Opening balance"}}, {Name: "to", Type: doc.Money, Labels: []string{"Closing balance"}},
		{Name: "rows", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "date", Type: doc.Date}, {Name: "debit", Type: doc.Money}, {Name: "credit", Type: doc.Money}}},
	}}
	r := answerText(t, britishStatement, own)
	if got, want := columnValues(r, "rows", "debit", "credit"), []string{"31.20 ", "500.00 ", " 1905.00"}; r.Type != own.Name || !slices.Equal(got, want) {
		t.Errorf("type %s, rows %q; want %s, %q", r.Type, got, own.Name, want)
	}
}

// FuzzStatement checks that no text makes extraction panic, and that a statement without review adds up.
func FuzzStatement(f *testing.F) {
	for _, s := range statementSamples {
		f.Add(s.text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if len(text) > 4000 {
			return
		}
		r := answerText(t, text)
		if r.Type == "bank_statement" && r.Route == doc.RouteLocal && !slices.Contains(r.Field("closing_balance").Checks, validate.Sum) {
			t.Errorf("accepted without a sum check: %+v", r.Fields)
		}
	})
}

func TestStatementHeaderIgnoresTransactions(t *testing.T) {
	t.Parallel()
	text := strings.Replace(britishStatement, "Page 1 of 1", "Sort code 40-71-93     Account number 61830247", 1)
	text = strings.Replace(text, "03 Aug    Direct debit\n", "03 Aug    Direct debit\n          IBAN NL30 RABO 0318 2744 60\n          USD 40.00 at rate 1.282\n", 1)
	r := answerText(t, text)
	var got []string
	for _, name := range []string{"account_iban", "account_number", "period_start", "period_end"} {
		got = append(got, fixturetest.Field(r.Fields, name).Value)
	}
	if want := []string{"", "61830247", "2026-08-01", "2026-08-31"}; !slices.Equal(got, want) || r.Route != doc.RouteLocal {
		t.Errorf("got %q, want %q; route %s, warnings %q", got, want, r.Route, r.Warnings)
	}
	if i := slices.IndexFunc(r.Fields, func(f doc.Field) bool { return f.Value == "USD" || f.Currency == "USD" }); i >= 0 {
		t.Errorf("%s has the currency of a transaction", r.Fields[i].Name)
	}
}

func TestStatementWithOnlyRunningBalancesWaits(t *testing.T) {
	t.Parallel()
	lines := slices.DeleteFunc(strings.Split(britishStatement, "\n"), func(line string) bool { return strings.Contains(line, "forward") })
	r := answerText(t, strings.Join(lines, "\n")+"09 Aug    Fee                              4.35               1,780.00")
	if closing := fixturetest.Field(r.Fields, "closing_balance"); r.Type != "bank_statement" || r.Route != doc.RouteReview || closing.Value != "1780.00" || closing.Accepted {
		t.Errorf("type %s, route %s, closing balance %+v", r.Type, r.Route, closing)
	}
}

func TestStatementHolderIsNoClosingNote(t *testing.T) {
	t.Parallel()
	r := answerText(t, `Pinecrest Bank
Account statement

Date          Details        Debit     Credit    Balance
2026-05-03    Wages                    900.00     900.00
2026-05-14    Bakery         12.00                888.00

Remarks
4 Mill Lane
Leeds LS1 4AP`)
	if holder := fixturetest.Field(r.Fields, "account_holder"); r.Type != "bank_statement" || holder.Value != "" {
		t.Errorf("got the type %s and the holder %q", r.Type, holder.Value)
	}
}

func TestStatementNumberAndHolder(t *testing.T) {
	t.Parallel()
	const table = "\n\nDate          Details        Debit     Credit    Balance\n" +
		"2026-05-03    Wages                    900.00     900.00\n2026-05-14    Bakery         12.00                888.00"
	for _, c := range []struct{ head, number, holder string }{
		{"Account 07 3100 4455 6677\n\nNora Quill\n7 Mill Lane\nEastwick", "07 3100 4455 6677", "Nora Quill"},
		{"Card number (masked): **** **** **** 4417\nMrs Nora Quill", "**** **** **** 4417", "Mrs Nora Quill"},
		{"Account number: XXXX XXXX XXXX 4417", "XXXX XXXX XXXX 4417", ""},
		{"\nYour Details\n7 Mill Lane\nLeeds LS1 4AP", "", ""},
		{"\nEastwick Branch\n7 Mill Lane\nEastwick", "", ""},
	} {
		r := answerText(t, "Pinecrest Bank\nAccount statement\n"+c.head+table)
		got := []string{r.Type, string(r.Route), fixturetest.Field(r.Fields, "account_number").Raw, fixturetest.Field(r.Fields, "account_holder").Value}
		if want := []string{"bank_statement", "review", c.number, c.holder}; !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", c.head, got, want)
		}
	}
}

func TestStatementWithAMissingPageKeepsItsOwnWarning(t *testing.T) {
	t.Parallel()
	r := answerText(t, strings.Replace(britishStatement, "Page 1 of 1", "Page 1 of 3", 1))
	want := []string{"pages are missing: scan page 2-3 of 3 again", "the file has only 1 of the statement's 3 pages; others may be missing"}
	if !slices.Equal(r.Warnings, want) || !r.HasWarning(doc.WarnStatementPagesMissing) || r.Route != doc.RouteReview {
		t.Errorf("got the route %s and the warnings %q", r.Route, r.Warnings)
	}
}
