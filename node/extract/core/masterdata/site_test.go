package masterdata_test

import (
	"testing"

	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

func supplier(number, name, vat, phone, domain, postcode string, accounts ...masterdata.Account) masterdata.Supplier {
	s := masterdata.Supplier{Number: number, Accounts: accounts, Identity: masterdata.Identity{Name: name, Postcode: postcode}}
	for to, v := range map[*[]string]string{&s.VAT: vat, &s.Phones: phone, &s.Domains: domain} {
		if v != "" {
			*to = []string{v}
		}
	}
	return s
}

// ours and theirs are a site with two sister companies, a group with one VAT number, and two who are paid through a factor.
func ours() []masterdata.Company {
	return []masterdata.Company{{Identity: masterdata.Identity{Name: "Brise Kontor GmbH", VAT: []string{"DE999907770"}, Phones: []string{"+494066969001"}, Postcode: "20457"}, Accounts: []string{"DE07999900000000000001"}}}
}

func theirs() []masterdata.Supplier {
	factor := masterdata.Account{Number: "DE04999900000000004711", From: masterdata.FromList, Trusted: true, Shared: true}
	return []masterdata.Supplier{
		supplier("1", "Nordlicht Bürobedarf GmbH", "DE999900016", "+494066969120", "nordlicht.example", "20457"),
		supplier("2", "Nordlicht Service GmbH", "DE136695976", "+494066969120", "nordlicht.example", "20457"),
		supplier("3", "Pennywick Tools Ltd", "GB999000103", "", "", "LS1 4ZZ"),
		supplier("4", "Pennywick Hire Ltd", "GB999000103", "", "", "LS9 1AB"),
		supplier("5", "Tischlerei Ohlsen", "", "+494066969455", "", "22765", factor),
		supplier("6", "Holzbau Meier", "", "", "", "24103", factor),
		supplier("7", "Brise Kontor GmbH", "DE999907770", "", "", "20457"),
		supplier("8", "Van der Heul Transport B.V.", "NL999900012B01", "", "", "3011 XA"),
		supplier("9", "Van der Heul Transport", "NL999900012B01", "", "", "3011 XA"),
		supplier("10", "Gärtnerei Blatter AG", "CHE105838219", "", "", "8820"),
	}
}

func TestWhoSentIt(t *testing.T) {
	t.Parallel()
	s := masterdata.New(ours(), theirs())
	mark := func(k masterdata.Kind, v string) masterdata.Identifier {
		return masterdata.Identifier{Kind: k, Value: v}
	}
	buyers := func(k masterdata.Kind, v string) masterdata.Identifier {
		return masterdata.Identifier{Kind: k, Value: v, Buyer: true}
	}
	for name, c := range map[string]struct {
		marks  []masterdata.Identifier
		number string
		proven bool
	}{
		"a VAT number proves":                   {[]masterdata.Identifier{mark(masterdata.ByVAT, "DE 999 900 016")}, "1", true},
		"not under the buyer's caption":         {[]masterdata.Identifier{buyers(masterdata.ByVAT, "DE999900016")}, "", false},
		"ours tells nothing":                    {[]masterdata.Identifier{mark(masterdata.ByVAT, "DE999907770"), mark(masterdata.ByName, "Brise Kontor GmbH")}, "", false},
		"beside ours":                           {[]masterdata.Identifier{mark(masterdata.ByVAT, "DE999907770"), mark(masterdata.ByVAT, "DE999900016")}, "1", true},
		"sisters share telephone and domain":    {[]masterdata.Identifier{mark(masterdata.ByPhone, "040 66969 120"), mark(masterdata.ByDomain, "www.nordlicht.example")}, "", false},
		"their names tell them apart":           {[]masterdata.Identifier{mark(masterdata.ByPhone, "040 66969 120"), mark(masterdata.ByDomain, "a@nordlicht.example"), mark(masterdata.ByName, "NORDLICHT SERVICE")}, "2", true},
		"a sister that is not in the list":      {[]masterdata.Identifier{mark(masterdata.ByPhone, "040 66969 120"), mark(masterdata.ByName, "Nordlicht Service"), mark(masterdata.ByVAT, "DE811907980")}, "", false},
		"one VAT number for a group":            {[]masterdata.Identifier{mark(masterdata.ByVAT, "GB999000103")}, "", false},
		"of which the postcode decides":         {[]masterdata.Identifier{mark(masterdata.ByVAT, "GB999000103"), mark(masterdata.ByPostcode, "LS91AB")}, "4", true},
		"a factor's account tells nobody":       {[]masterdata.Identifier{mark(masterdata.ByAccount, "DE04999900000000004711")}, "", false},
		"a name alone is proposed":              {[]masterdata.Identifier{mark(masterdata.ByName, "Tischlerei Ohlsen")}, "5", false},
		"name and postcode":                     {[]masterdata.Identifier{mark(masterdata.ByName, "Tischlerei Ohlsen"), mark(masterdata.ByPostcode, "22765")}, "5", true},
		"one who is in the list twice":          {[]masterdata.Identifier{mark(masterdata.ByVAT, "NL999900012B01")}, "8", true},
		"one telephone is not enough":           {[]masterdata.Identifier{mark(masterdata.ByPhone, "+49 40 66969455")}, "5", false},
		"Swiss numbers end in the tax's name":   {[]masterdata.Identifier{mark(masterdata.ByVAT, "CHE-105.838.219 MWST")}, "10", true},
		"numbers of two who are both suppliers": {[]masterdata.Identifier{mark(masterdata.ByVAT, "DE999900016"), mark(masterdata.ByVAT, "DE136695976"), mark(masterdata.ByName, "Nordlicht Service GmbH")}, "2", false},
	} {
		got := s.Sender(c.marks)
		number := ""
		if got.Supplier != nil {
			number = got.Number
		}
		if number != c.number || got.Proven != c.proven {
			t.Errorf("%s: got %q, proven %v; want %q, %v", name, number, got.Proven, c.number, c.proven)
		}
	}
	if got := (*masterdata.MasterData)(nil).Sender([]masterdata.Identifier{mark(masterdata.ByVAT, "DE999900016")}); got.Supplier != nil {
		t.Errorf("a site that knows nothing knows %v", got)
	}
}

func TestAccounts(t *testing.T) {
	t.Parallel()
	const a, b, c = "DE04999900000000004711", "DE07999900000000000001", "DE76999900000000081500"
	list := masterdata.Account{Number: a, From: masterdata.FromList, Trusted: true}
	paper := masterdata.Account{Number: b, From: masterdata.FromPaper}
	for name, x := range map[string]struct {
		accounts         []masterdata.Account
		printed          string
		trusted, changed bool
	}{
		"as the list has it":               {[]masterdata.Account{list}, "DE04 9999 0000 0000 0047 11", true, false},
		"another one":                      {[]masterdata.Account{list}, c, false, true},
		"approved on a paper is not asked": {[]masterdata.Account{list, paper}, b, false, true},
		"known from papers alone":          {[]masterdata.Account{paper}, b, false, false},
		"changed since":                    {[]masterdata.Account{paper}, c, false, true},
		"none is known":                    {nil, c, false, false},
		"another domestic number":          {[]masterdata.Account{{Number: "12345678", Trusted: true}}, c, false, true},
		"its domestic number":              {[]masterdata.Account{{Number: "9999000081500", Trusted: true}}, c, true, false},
		"expired":                          {[]masterdata.Account{{Number: a, Trusted: true, ValidUntil: "2024-12-31"}}, a, false, true},
		"not expired yet":                  {[]masterdata.Account{{Number: a, Trusted: true, ValidUntil: "2998-12-31"}}, a, true, false},
		"another one was confirmed":        {[]masterdata.Account{{Number: a, Trusted: true, Confirmed: true}, paper}, b, false, false},
	} {
		s := &masterdata.Supplier{Accounts: x.accounts}
		if trusted, changed := s.CheckAccountToday(x.printed); trusted != x.trusted || changed != x.changed {
			t.Errorf("%s: trusted %v, changed %v", name, trusted, changed)
		}
	}
}

func TestCleanNamesTheFault(t *testing.T) {
	t.Parallel()
	c := masterdata.Company{Identity: masterdata.Identity{Name: " Brise  Kontor GmbH", Country: "Deutschland", VAT: []string{"999907770"}, Domains: []string{"https://www.brise.example/impressum", "brise@gmail.com"}}, Accounts: []string{"DE07 9999 0000 0000 0000 01"}}
	got, err := c.Clean()
	if err != nil || got.Name != "Brise Kontor GmbH" || got.Country != "DE" || got.VAT[0] != "DE999907770" || got.Domains[0] != "brise.example" || got.Domains[1] != "brise@gmail.com" || got.Accounts[0] != "DE07999900000000000001" {
		t.Errorf("%+v %v", got, err)
	}
	c.Accounts = []string{"DE08 9999 0000 0000 0000 01"}
	if _, err := c.Clean(); err == nil {
		t.Error("wrong check digits pass")
	}
}
