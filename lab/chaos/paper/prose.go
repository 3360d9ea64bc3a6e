package paper

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
)

// LeaseType is the name under which LeaseSchema must be imported before the documents of MakeProse are uploaded.
const LeaseType = "lease"

// LeaseSchema is the JSON Schema of the leases that MakeProse returns.
const LeaseSchema = `{"title":"Lease","type":"object","required":["flat","rent"],"properties":{
"flat":{"type":"string"},"rent":{"type":"number"},"deposit":{"type":"number"}}}`

// Prose is a document with the values that a language model should find in it.
type Prose struct {
	Paper
	Values       map[string]string // the correct values, by field
	IsMisprinted bool              // the page has another total than Values
}

// MakeProse returns document i of a run with a language model: an invoice of a new supplier if i is even, and otherwise a lease.
// It is a text file whose values have no labels, so that it needs the model.
func MakeProse(i int) Prose {
	number, amount := fmt.Sprintf("KX%05d", i), fmt.Sprintf("%d.25", 300+7*i)
	name := "Oak" + string(rune('a'+i%26)) + "ley" + string(rune('a'+i/26%26)) + "ton"
	p := Prose{Paper: Paper{Name: number + ".txt", Number: number, Type: "invoice"}}
	if i%2 == 0 {
		p.Values = map[string]string{"invoice_number": number, "gross_total": amount, "seller_name": name + " Joinery Ltd"}
		p.Body = fmt.Appendf(nil, "Invoice\n\nDear customer,\nwe at %s Joinery Ltd have fitted your shelves,\n"+
			"for which we ask EUR %s by the end of the month.\nPlease quote %s when you pay.\n", name, amount, number)
	} else {
		deposit := strconv.Itoa(900 + i)
		p.Type, p.Values = LeaseType, map[string]string{"flat": number, "rent": amount, "deposit": deposit}
		p.Body = fmt.Appendf(nil, "Lease\n\nBerta %s moves into %s and pays %s every month.\n"+
			"She leaves %s with the owner as security.\n", name, number, amount, deposit)
	}
	sum := sha256.Sum256(p.Body)
	p.SHA256, p.ID = fmt.Sprintf("%x", sum), doc.IDFromDigest(sum)
	return p
}

var proseNumber = regexp.MustCompile(`(KX|PP|WT|QD|SU) ?(\d{5})`)

// seriesByPrefix maps the prefix of a document's number to the function that makes the document.
var seriesByPrefix = map[string]func(int) Prose{
	"KX": MakeProse, "PP": MakePermit, "WT": MakeTicket, "QD": MakeInvoice, "SU": makeSupplierInvoice,
}

// FindProse returns the document whose number text quotes, or false if there is none.
func FindProse(text string) (Prose, bool) {
	m := proseNumber.FindStringSubmatch(text)
	if m == nil {
		return Prose{}, false
	}
	i, err := strconv.Atoi(m[2])
	return seriesByPrefix[m[1]](i), err == nil
}

// TextPDF returns a PDF of one page with the given lines, which must be ASCII without brackets or backslashes.
func TextPDF(lines []string) []byte {
	var content []byte
	for i, line := range lines {
		content = fmt.Appendf(content, "BT /F 10 Tf 60 %d Td (%s) Tj ET\n", 780-16*i, line)
	}
	return pdf(string(content), "")
}
