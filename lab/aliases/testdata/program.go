// This program was written against Recto 0.12.0, and uses each package below node/extract. Do not adapt it to later code.
package main

import (
	"context"
	"fmt"
	"image"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/choices"
	"github.com/recto-edge/recto/node/extract/decode"
	"github.com/recto-edge/recto/node/extract/items"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/structured/symbol"
	"github.com/recto-edge/recto/node/extract/sums"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/template"
	"github.com/recto-edge/recto/node/extract/trees"
	"github.com/recto-edge/recto/node/extract/trust"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
)

const invoice = `Alder Tools Ltd
12 Mill Road
Leeds LS1 4AB

INVOICE

Invoice number: AT-2041
Invoice date: 14 March 2026

Description      Quantity    Unit price      Amount
Hammer                  2         20.00       40.00
Hand saw                4         15.00       60.00

Subtotal                                     100.00
VAT 20%                                       20.00
Total GBP                                    120.00
`

// noEngine implements extract.Recogniser and symbol.Decoder.
type noEngine struct{}

func (noEngine) Read(context.Context, image.Image) ([]doc.Word, int, error)       { return nil, 0, nil }
func (noEngine) Digests() []string                                                { return nil }
func (noEngine) Decode(context.Context, *image.Gray, bool) ([]symbol.Code, error) { return nil, nil }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func main() {
	addCountry()
	invoiceType := must(types.Find(types.Shipped(), "invoice"))
	useStages(extractInvoice(), invoiceType)
	useFunctions()
	assignVariables()
}

func extractInvoice() doc.Reading {
	model := must(lesson.DecodeModel(types.Models()["invoice"]))
	question := extract.Question{
		Types:     types.Shipped(),
		Knowledge: extract.Known{"invoice": lesson.Know(model, nil, trust.Target{})},
		Site:      site.New([]site.Company{{Identity: site.Identity{Name: "Brise Kontor GmbH"}}}, nil),
	}
	reader := extract.New(extract.Config{OCR: noEngine{}, Codes: noEngine{}, Limits: decode.Limits{}})
	input := extract.Input{Question: question, Name: "invoice.txt", R: strings.NewReader(invoice), Size: int64(len(invoice))}
	output := must(reader.Answer(must(reader.Words(context.Background(), input)), question))
	for _, field := range output.Result.Fields {
		if slices.Contains([]string{"seller_name", "invoice_number", "invoice_date", "tax_total", "gross_total", "currency"}, field.Name) {
			fmt.Println("extract:", field.Name, field.Value)
		}
	}
	fmt.Println("site:", question.Site.CompanyByName("BRISE KONTOR GMBH").Name)
	return output.Reading
}

func useStages(reading doc.Reading, invoiceType doc.Type) {
	var first *layout.Row = layout.Arrange(reading).Rows[0]
	fmt.Println("layout:", first.Text, layout.Cached(first, "tokens", func() int { return len(first.Tokens) }))

	p := page.New(reading, invoiceType, nil, false)
	number := slices.IndexFunc(p.Fields, func(f doc.FieldSpec) bool { return f.Name == "invoice_number" })
	fmt.Println("choices:", choices.New(p).Candidates(number)[0].Value)
	fmt.Println("party:", party.JoinLines([]string{"12 Mill Road", "Leeds"}), party.New(p).IsLabelledBuyer("Alder Tools Ltd"))

	taxReader := taxes.New(p)
	itemReader := items.New(p, taxReader)
	fmt.Println("items:", len(itemReader.Entries()))
	fmt.Println("sums:", sums.New(p, taxReader, itemReader).ContradictsTotal(12000), sums.IsZeroEntry("0.00"))
}

func useFunctions() {
	fmt.Println("value:", value.FromMinor(value.Abs(int64(-1250))), value.IsValidIBAN("DE89370400440532013000"))
	fmt.Println("taxes:", taxes.IsPlausible(1900, 10000), taxes.TakenStart.MatchString("Discount 5%"))
	fmt.Println("template:", template.SupplierKey("Alder Tools Ltd"))
	fmt.Println("trees:", trees.Sigmoid(0), trees.Missing)
	fmt.Printf("trust: %.4f\n", trust.ClopperPearson(1, 100, 0.05))
	fmt.Println("lesson:", lesson.ErrStopped)
	fmt.Println("locale:", locale.Country("DE").Code, locale.Country("XA") != nil, len(locale.Kinds) > 0)
}

// Variables have their values before the program's own variables are initialised.
var mainColumns = strings.Join(value.MainColumns, " ")

// assignVariables shows that an assignment reaches the code that reads the variable.
func assignVariables() {
	fmt.Println("columns:", mainColumns)

	before, _ := value.Canonical(doc.Email, "Mail: sales@alder.example", value.Hints{})
	value.EmailForm = value.TimeOfDay
	after, _ := value.Canonical(doc.Email, "Mail: sales@alder.example", value.Hints{})
	fmt.Printf("with the shipped pattern: %q; with another: %q\n", before, after)
}

func addCountry() {
	entries := append(slices.Clone(locale.All()), &locale.Entry{Code: "XA"})
	locale.All = func() []*locale.Entry { return entries }
}
