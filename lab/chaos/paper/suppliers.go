package paper

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Buyer is the company to which the invoices of Suppliers are addressed.
const Buyer = "Lindwurm Pumpenbau GmbH"

// invoicesPerSupplier is the size of each supplier's range of invoice numbers.
const invoicesPerSupplier = 100

// Supplier issues invoices that wait for review until a node has learned one thing about them.
type Supplier struct {
	Lesson          string // what a node has to learn
	IsTaughtByModel bool
	NeedsLayout     bool // a learned layout must read the invoices
	// IsNeverApproved is set if the lesson needs no approval, so that nobody may have read the supplier's wording.
	IsNeverApproved bool

	index        int
	name, street string
	edits        []string          // pairs of a text of the standard invoice and its replacement
	footer       []string          // the lines below the total
	firstFooter  []string          // replaces footer on the first invoice
	values       map[string]string // further correct values, except on an invoice with firstFooter
}

// Suppliers returns one supplier for each kind of knowledge that an upgrade must preserve.
func Suppliers() []Supplier {
	suppliers := []Supplier{
		{
			Lesson: "a layout from a review", NeedsLayout: true, name: "Fuchsbau Logistik AG", street: "Hafenweg 12, 53111 Bonn",
			edits: []string{"Invoice number:", "Booked under"}, footer: []string{"Carriage at the owner's risk"},
		},
		{
			Lesson: "a layout from a model", IsTaughtByModel: true, NeedsLayout: true, IsNeverApproved: true,
			name: "Erlenbach Werkzeuge GmbH", street: "Schmiedgasse 7, 89073 Ulm",
			edits: []string{"Invoice date:", "Written"}, footer: []string{"Tools are sharpened in our workshop"},
			values: map[string]string{"iban": ""}, // two readers agree only if the model answers every required field
		},
		{
			Lesson: "a confirmed new account", IsNeverApproved: true, name: "Tannhof Verpackung KG", street: "Lagerring 2, 36037 Fulda",
			firstFooter: []string{"IBAN: DE02120300000000202051"}, footer: []string{"IBAN: DE89370400440532013000"},
			values: map[string]string{"iban": "DE89370400440532013000"},
		},
		{
			Lesson: "the second of two accounts", name: "Weidling Elektrik GmbH", street: "Funkweg 31, 07743 Jena",
			edits:  []string{"Invoice number:", "Filed as"},
			footer: []string{"Stadtbank IBAN: DE02500105170137075030", "Landbank IBAN: DE02100500000054540402"},
			values: map[string]string{"iban": "DE02100500000054540402"},
		},
		{
			Lesson: "an accepted buyer", name: "Moosgrund Farben GmbH", street: "Malerwinkel 5, 54290 Trier",
			edits: []string{Buyer, "Drachenfels Anlagenbau GmbH"},
		},
		{
			Lesson: "a dismissed note", name: "Kranich Metallbau GmbH", street: "Essenweg 18, 24103 Kiel",
			footer: []string{"This is not a VAT invoice"},
		},
		{
			Lesson: "a harmless amount below the total", name: "Birkenau Papier GmbH", street: "Holzplatz 4, 29221 Celle",
			footer: []string{"Pallet pool EUR 25.00"},
		},
	}
	for i := range suppliers {
		suppliers[i].index = i
	}
	return suppliers
}

// MakeInvoice returns the supplier's invoice i, which must be below 100.
func (s Supplier) MakeInvoice(i int) Prose {
	serial := s.index*invoicesPerSupplier + i
	number, date := fmt.Sprintf("SU%05d", serial), fmt.Sprintf("2026-10-%02d", 1+i%28)
	net, tax, total := gross(20_000 + 97*serial)
	values := map[string]string{
		"invoice_number": number, "invoice_date": date, "seller_name": s.name, "currency": "EUR",
		"net_total": net, "tax_total": tax, "gross_total": total, "due_total": total,
	}
	footer := s.firstFooter
	if i > 0 || footer == nil {
		footer = s.footer
		maps.Copy(values, s.values)
	}
	lines := slices.Concat([]string{
		s.name, s.street, "", "Bill to:", Buyer, "Am Wehr 9, 34117 Kassel", "", "Invoice", "Invoice date: " + date,
		"Invoice number: " + number, "", "Net amount EUR " + net, "VAT 19 % EUR " + tax, "Total amount EUR " + total,
	}, footer, []string{"", "Payment method: bank transfer", "", s.name + ", " + s.street})
	edits := strings.NewReplacer(s.edits...)
	for n, line := range lines {
		lines[n] = edits.Replace(line)
	}
	return makeForm("invoice", number, values, lines...)
}

func makeSupplierInvoice(serial int) Prose {
	return Suppliers()[serial/invoicesPerSupplier].MakeInvoice(serial % invoicesPerSupplier)
}
