package paper

import (
	"crypto/sha256"
	"fmt"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
)

// The names and definitions of the types that MakePermit and MakeTicket need.
const (
	PermitType   = "permit"
	PermitSchema = `{"title":"Parking permit","type":"object","required":["number","fee"],"properties":{
"number":{"type":"string"},"fee":{"type":"number"}}}`

	TicketType       = "ticket"
	TicketDefinition = `{"name":"ticket","title":"Weighing ticket","fields":[
{"name":"number","type":"identifier","labels":["Ticket number"]},
{"name":"weight","type":"number","labels":["Net weight"]}]}`
)

// MakePermit returns permit i of a series with one layout. Its labels do not match the schema, so only a model or a
// learned layout finds its values.
func MakePermit(i int) Prose {
	number, fee := fmt.Sprintf("PP%05d", i), fmt.Sprintf("%d.25", 30+3*i)
	return makeForm(PermitType, number, map[string]string{"number": number, "fee": fee},
		"Borough of Hagenau", "Parking permit for residents", "Registered as: "+number, "Paid at the counter: "+fee,
		"Display this permit behind the windscreen", "Town Hall, Market Square 1, Hagenau")
}

// MakeTicket returns weighing ticket i of a series with one layout.
func MakeTicket(i int) Prose {
	number, weight := fmt.Sprintf("WT%05d", i), strconv.Itoa(12000+340*i)
	return makeForm(TicketType, number, map[string]string{"number": number, "weight": weight},
		"Hagenau Gravel Works", "Quarry Lane 4, Hagenau", "Weighing ticket", "Ticket number: "+number,
		"Net weight: "+weight, "Weighed on a calibrated scale", "Thank you for your order")
}

// MakeInvoice returns invoice i of one supplier. Every third invoice misprints its total, and needs a correction.
func MakeInvoice(i int) Prose {
	number := fmt.Sprintf("QD%05d", i)
	net, tax, total := gross(40_000 + 1731*i)
	printed := total
	if i%3 == 2 {
		printed = "9" + total
	}
	values := map[string]string{"invoice_number": number, "net_total": net, "tax_total": tax, "gross_total": total}
	p := makeForm("invoice", number, values,
		"Quellmoor Dichtungen GmbH", "Torfgasse 3, 26122 Oldenburg", "VAT ID: DE999999995", "", "Invoice",
		"Invoice number: "+number, fmt.Sprintf("Invoice date: 2026-10-%02d", 1+i%28), "",
		"Net amount EUR "+net, "VAT 19 % EUR "+tax, "Total amount EUR "+printed, "", "Payment method: bank transfer")
	p.IsMisprinted = printed != total
	return p
}

func makeForm(typeName, number string, values map[string]string, lines ...string) Prose {
	p := Prose{Paper: Paper{Name: number + ".pdf", Number: number, Type: typeName, Body: TextPDF(lines)}, Values: values}
	sum := sha256.Sum256(p.Body)
	p.SHA256, p.ID = fmt.Sprintf("%x", sum), doc.IDFromDigest(sum)
	return p
}
