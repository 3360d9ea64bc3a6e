package site

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Site generates the documents of a fictitious company. The same index always yields the same document.
type Site struct {
	sample  doc.Record // template for extraction results
	vendors []string
	begin   time.Time
	step    time.Duration // interval between documents
}

const historyYears = 3

// Vendor names to search for.
const (
	CommonWord = "gmbh"                // in the names of many vendors
	RareVendor = "Quandel und Zwirner" // issues one document in 20,000
)

// New returns a Site that generates the given number of documents, spread over the three years before now. Their
// extraction results are modelled on sample.
func New(sample doc.Record, documents int, now time.Time) Site {
	r := rand.New(rand.NewPCG(7, 7))
	first := []string{"Al", "Bre", "Cor", "Dun", "El", "Fris", "Gar", "Hol", "Ing", "Jan", "Kor", "Lind", "Mar", "Nor", "Ost", "Pel", "Rau", "Sil", "Tor", "Ul", "Ver", "Wes"}
	second := []string{"berg", "dorf", "feld", "garten", "hausen", "kamp", "land", "mann", "metall", "papier", "stein", "tal", "tech", "wald", "werk"}
	forms := []string{"GmbH", "GmbH", "GmbH & Co. KG", "AG", "Ltd.", "S.A."}
	s := Site{sample: sample, begin: now.AddDate(-historyYears, 0, 0)}
	for range 2000 {
		name := first[r.IntN(len(first))] + second[r.IntN(len(second))] + " " + first[r.IntN(len(first))] + second[r.IntN(len(second))]
		s.vendors = append(s.vendors, name+" "+forms[r.IntN(len(forms))])
	}
	s.step = now.AddDate(0, 0, -3).Sub(s.begin) / time.Duration(documents+1)
	return s
}

// Invoice is a generated invoice that has not been submitted yet.
type Invoice struct {
	Vendor, Number, Day, Gross string
	At                         time.Time // time of submission
	finalState                 doc.State
}

// Invoice returns the i-th generated invoice.
func (s Site) Invoice(i int) Invoice {
	r := rand.New(rand.NewPCG(uint64(i), 1))
	p := Invoice{At: s.begin.Add(time.Duration(i+1) * s.step), Number: fmt.Sprintf("R-%07d", i), Gross: fmt.Sprintf("%d.%02d", 5+r.IntN(4000), r.IntN(100)), finalState: doc.StateDone}
	p.Day = p.At.AddDate(0, 0, -r.IntN(9)).Format(time.DateOnly)
	p.Vendor = s.vendors[min(r.IntN(len(s.vendors)), r.IntN(len(s.vendors)))] // some vendors send more than others
	if i%20_000 == 77 {
		p.Vendor = RareVendor
	}
	switch {
	case i%300 == 5:
		p.finalState = doc.StateReview
	case i%2000 == 6:
		p.finalState = doc.StateFailed
	case i%5000 == 7:
		p.finalState = doc.StateErased
	case i%20_000 == 8:
		p.finalState = doc.StateHeld
	}
	return p
}

// XML returns the invoice as a UBL file.
func (p Invoice) XML() []byte {
	return fmt.Appendf(nil, `<?xml version="1.0" encoding="UTF-8"?>
<Invoice xmlns="urn:oasis:names:specification:ubl:schema:xsd:Invoice-2" xmlns:cac="urn:oasis:names:specification:ubl:schema:xsd:CommonAggregateComponents-2" xmlns:cbc="urn:oasis:names:specification:ubl:schema:xsd:CommonBasicComponents-2">
<cbc:CustomizationID>urn:cen.eu:en16931:2017</cbc:CustomizationID><cbc:ID>%s</cbc:ID><cbc:IssueDate>%s</cbc:IssueDate><cbc:InvoiceTypeCode>380</cbc:InvoiceTypeCode><cbc:DocumentCurrencyCode>EUR</cbc:DocumentCurrencyCode>
<cac:AccountingSupplierParty><cac:Party><cac:PartyName><cbc:Name>%s</cbc:Name></cac:PartyName></cac:Party></cac:AccountingSupplierParty>
<cac:LegalMonetaryTotal><cbc:TaxExclusiveAmount currencyID="EUR">%[4]s</cbc:TaxExclusiveAmount><cbc:TaxInclusiveAmount currencyID="EUR">%[4]s</cbc:TaxInclusiveAmount><cbc:PayableAmount currencyID="EUR">%[4]s</cbc:PayableAmount></cac:LegalMonetaryTotal>
</Invoice>`, p.Number, p.Day, p.Vendor, p.Gross)
}

// Arrival returns the intake data that the invoice would get if a scanner submitted it.
func (p Invoice) Arrival() doc.Arrival {
	body := p.XML()
	sum := sha256.Sum256(body)
	return doc.Arrival{
		ID: doc.IDFromDigest(sum), SHA256: hex.EncodeToString(sum[:]), Size: int64(len(body)),
		Name: p.Number + ".xml", Channel: "api", Sender: "scanner", Priority: doc.Normal, ReceivedAt: p.At,
	}
}

// History returns all the revisions that processing the invoice would have produced.
func (s Site) History(p Invoice, a doc.Arrival) ([]doc.Record, error) {
	all := []doc.Record{doc.First(a)}
	states := []doc.State{doc.StateReading, p.finalState}
	switch p.finalState {
	case doc.StateHeld:
		states = states[1:]
	case doc.StateErased:
		states = []doc.State{doc.StateReading, doc.StateDone, doc.StateErased}
	}
	for i, state := range states {
		next, err := all[len(all)-1].Next(state, "worker", a.ReceivedAt.Add(time.Duration(i+1)*time.Second))
		if err != nil {
			return nil, err
		}
		switch state {
		case doc.StateDone, doc.StateReview:
			next.Result = s.resultFor(p)
		case doc.StateFailed, doc.StateHeld:
			next.Reason = doc.Errorf(doc.Invalid, "this file cannot be opened")
		case doc.StateErased:
			next.Result, next.Name, next.Sender = nil, "", ""
		}
		all = append(all, next)
	}
	return all, nil
}

// resultFor returns a copy of the sample's extraction result with the values of p.
func (s Site) resultFor(p Invoice) *doc.Result {
	r := *s.sample.Result
	r.Fields = slices.Clone(r.Fields)
	for i := range r.Fields {
		f := &r.Fields[i]
		switch {
		case f.Name == "seller_name":
			f.Value = p.Vendor
		case f.Name == "invoice_number":
			f.Value = p.Number
		case f.Name == "invoice_date":
			f.Value = p.Day
		case f.Type == doc.Money:
			f.Value = p.Gross
		default:
			continue
		}
		f.Raw = f.Value
	}
	return &r
}
