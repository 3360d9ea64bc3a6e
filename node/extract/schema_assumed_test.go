package extract

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestSchemaGuessesWhatItAssumes(t *testing.T) {
	t.Parallel()
	const (
		collected = `"collected_at":{"type":"string","format":"date-time"}`
		revenue   = `"revenue":{"type":"number"}`
		regions   = `"rows":{"type":"array","items":{"properties":{"region":{"type":"string"},"revenue":{"type":"number"}}}}`
		vendor    = `"invoice_number":{"type":"string"},"vendor":{"properties":{"name":{"type":"string"},"email":{"type":"string"},"phone":{"type":"string"}}}`
		thousands = "All amounts in thousands of euros"
	)
	sample := func(when string) doc.Reading {
		return fixturetest.Lines("Sample record", "Sample number: | S-2291", "Collected at: | "+when)
	}
	figures := func(statement string) doc.Reading {
		return fixturetest.Lines("Annual figures", statement, "Company: | Ferrow Vale", "Revenue: | 512", "Year: | 2025")
	}
	table := func(statement string) doc.Reading {
		return fixturetest.Lines("Annual figures", statement, "", "Region | Revenue", "North | 512", "South | 348", "West | 127")
	}
	invoice := func(seller, buyer, foot string) doc.Reading {
		return editedInvoice("Invoice", "1 Quay Street\n", "1 Quay Street\n"+seller+"\n\nBill to\nQuillon Kilns Ltd\n5 Ferry Street\n"+buyer+"\n", "bank transfer.", "bank transfer.\n\n\n"+foot)
	}
	for name, c := range map[string]struct {
		properties string
		page       doc.Reading
		want       string // in the data
		guess      string // in the doubt; empty for none
	}{
		"a date without a time":  {collected, sample("14 August 2026"), "T00:00:00Z", "time of day"},
		"a date with a time":     {collected, sample("14 August 2026 09:30"), "T09:30:00Z", ""},
		"a printed midnight":     {collected, sample("14 August 2026 00:00"), "T00:00:00Z", ""},
		"an open scale":          {revenue, figures(thousands), "512", "scale"},
		"no stated scale":        {revenue, figures("Audited accounts"), "512", ""},
		"a year":                 {`"year":{"type":"number"}`, figures(thousands), "2025", ""},
		"a requested scale":      {`"revenue":{"type":"number","description":"in thousands"}`, figures(thousands), "512", ""},
		"a number as printed":    {`"revenue":{"type":"number","description":"as printed"}`, figures(thousands), "512", ""},
		"a column's open scale":  {regions, table(thousands), "348", "scale"},
		"a column without scale": {regions, table("Audited accounts"), "348", ""},
		"the buyer's email":      {vendor, invoice("", "Email: ledger@quillon.example", ""), "ledger@", "party"},
		"the buyer's phone":      {vendor, invoice("", "Phone: 01482 700100", ""), "700100", "party"},
		"the seller's email":     {vendor, invoice("Email: post@mail.example", "", ""), "post@", ""},
		"the seller's domain":    {vendor, invoice("", "", "Email: post@ankertools.example"), "post@", ""},
		"an email of anybody":    {vendor, invoice("", "", "Email: post@mail.example"), "post@", "party"},
		"no owner is asked for":  {`"email":{"type":"string"}`, invoice("", "Email: ledger@quillon.example", ""), "ledger@", ""},
	} {
		got := judgeAsSchema(t, `{"properties":{`+c.properties+`}}`, c.page)
		isWanted := func(d doc.ExtractionProblem) bool {
			return d.Code == string(doc.ValueGuessed) && strings.Contains(d.Message, c.guess)
		}
		if !strings.Contains(string(got.Data), c.want) || slices.ContainsFunc(got.Doubts, isWanted) != (c.guess != "") {
			t.Errorf("%s: got %s with the doubts %+v", name, got.Data, got.Doubts)
		}
	}
}
