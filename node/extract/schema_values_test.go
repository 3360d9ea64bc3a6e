package extract

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

const (
	toolsInvoice = `Harrowgate Tools Ltd
14 Foundry Lane
Leeds LS1 4AP
VAT No: GB 123 4567 82

INVOICE

Bill to:                           Invoice number: HT-20418
Pellam Joinery Ltd                 Invoice date: 16 March 2026
7 Orchard Road
York YO1 7HH

Description              Quantity         Unit price       Amount
Bench vice                      2              85.00       170.00
Chisel set                      4              32.50       130.00
Sanding discs                  10               6.00        60.00

                                          Subtotal        £360.00
                                          VAT 20%          £72.00
                                          Total           £432.00`

	spanishInvoice = `Ferretería Valdemora S.L.
Calle del Pino 14
28004 Madrid

FACTURA

Cliente:                           Nº de factura: F-2026-118
Carpintería Robledo S.L.           Fecha: 16/03/2026

Descripción                 Cantidad         Precio        Importe
Tornillo de banco                  2          85,00         170,00
Juego de formones                  4          32,50         130,00

                                   Base imponible         300,00 €
                                   IVA 21%                 63,00 €
                                   Total                  363,00 €`

	groceryReceipt = `Millbrook Grocers
22 High Street, Ely CB7 4JU
RECEIPT
16/03/2026 14:32
Whole milk                    1.45
Sourdough loaf                3.20
Cheddar                       4.35
TOTAL                        £9.00
CASH                         10.00
CHANGE                        1.00
Thank you`

	joineryStatement = `Fenland Mutual Bank
Bank statement
Account holder: Pellam Joinery Ltd
Account number: 40118822
Statement period: 1 March 2026 to 31 March 2026
Currency: GBP

Date            Description              Paid out       Paid in       Balance
01/03/2026      Opening balance                                      1,000.00
14/03/2026      Office rent                400.00                      600.00
15/03/2026      Customer payment                         950.00      1,550.00
16/03/2026      Electricity                120.50                    1,429.50
31/03/2026      Closing balance                                      1,429.50`

	toolsDelivery = `Harrowgate Tools Ltd
14 Foundry Lane

DELIVERY NOTE

Delivery note number: DN-5512
Delivery date: 16 March 2026
Your order: PO-7731

Description              Batch          Quantity
Bench vice               B-17                  2
Chisel set               B-21                  4`

	labReport = `Water analysis

Specimen number: 26-118834
Collected on: 4 March 2026

Substance              Result          Limit
Nitrate                  12.5             50
Copper                    0.4              2`
)

// schemaCase is a document with a schema, the data that they must give, and the statuses of some values.
type schemaCase struct {
	text, title, properties, want string
	statuses                      map[string]doc.ValueStatus // by field name, or table.column for the first row
}

// run writes "S" and "N" in the properties out as the schemas of a string and a number.
func (c schemaCase) run(t *testing.T) {
	t.Parallel()
	properties := strings.NewReplacer(`"S"`, `{"type":"string"}`, `"N"`, `{"type":"number"}`).Replace(c.properties)
	page := enlarged(c.text, "INVOICE", "FACTURA", "PURCHASE", "ORDER", "DELIVERY", "NOTE")
	r, got := readAsSchema(t, `{"title":"`+c.title+`","properties":{`+properties+`}}`, page)
	if string(got.Data) != c.want {
		t.Errorf("\n got %s\nwant %s", got.Data, c.want)
	}
	for path, want := range c.statuses {
		name, column, _ := strings.Cut(path, ".")
		f := lookup.FieldOrZero(r.Fields, name)
		if len(f.Rows) > 0 && column != "" {
			f = lookup.FieldOrZero(f.Rows[0], column)
		}
		if status := accept.StatusOf(f); status != want {
			t.Errorf("%s is %s, want %s: %+v", path, status, want, f.Evidence)
		}
	}
}

type statuses = map[string]doc.ValueStatus

func TestSchemaGetsWhatTheBuiltInReadersKnow(t *testing.T) {
	t.Parallel()
	order := strings.NewReplacer("INVOICE", "PURCHASE ORDER", "Bill to: ", "Supplier:", "Invoice number: HT-20418", "Order number: PO-7731", "Invoice date", "Order date")
	american := strings.NewReplacer("7 Orchard Road", "7 Orchard Road\nSuite 210", "York YO1 7HH", "Springfield, IL 62704")
	for name, c := range map[string]schemaCase{
		"order": {order.Replace(toolsInvoice), "PurchaseOrder", `"po_number":"S","vendor_name":"S","total_amount":"N"`,
			`{"po_number":"PO-7731","vendor_name":"Pellam Joinery Ltd","total_amount":432}`, statuses{"total_amount": doc.ValueConfirmed}},
		"statement": {joineryStatement, "BankStatement",
			`"opening_balance":"N","closing_balance":"N","transactions":{"items":{"properties":{"date":"S","amount":"N","withdrawal":"N"}}}`,
			`{"opening_balance":1000,"closing_balance":1429.5,"transactions":[{"date":"2026-03-14","amount":-400,"withdrawal":400},` +
				`{"date":"2026-03-15","amount":950},{"date":"2026-03-16","amount":-120.5,"withdrawal":120.5}]}`,
			statuses{"closing_balance": doc.ValueConfirmed, "transactions": doc.ValueConfirmed}},
		"statement with a direction": {joineryStatement, "BankStatement", `"transactions":{"items":{"properties":{"amount":"N","type":{"enum":["DEBIT","CREDIT"]}}}}`,
			`{"transactions":[{"amount":-400,"type":"DEBIT"},{"amount":950,"type":"CREDIT"},{"amount":-120.5,"type":"DEBIT"}]}`, statuses{"transactions.type": doc.ValueGuessed}},
		"delivery note with a further column": {toolsDelivery, "DeliveryNote", `"number":"S","po_number":"S","items":{"items":{"properties":{"name":"S","batch":"S","qty":"N"}}}`,
			`{"number":"DN-5512","po_number":"PO-7731","items":[{"name":"Bench vice","batch":"B-17","qty":2},{"name":"Chisel set","batch":"B-21","qty":4}]}`, nil},
		"receipt": {groceryReceipt, "Receipt", `"items":{"items":{"properties":{"name":"S","price":"N"}}},"total":"N"`,
			`{"items":[{"name":"Whole milk","price":1.45},{"name":"Sourdough loaf","price":3.2},{"name":"Cheddar","price":4.35}],"total":9}`, nil},
		"similar names": {spanishInvoice, "Factura", `"importe_total":"N","fecha_emision":"S","proveedor":"S"`,
			`{"importe_total":363,"fecha_emision":"2026-03-16","proveedor":"Ferretería Valdemora S.L."}`, statuses{"importe_total": doc.ValueGuessed}},
		"grouped name": {toolsInvoice, "Invoice", `"company_info":{"properties":{"supplier_name":"S"}}`, `{"company_info":{"supplier_name":"Harrowgate Tools Ltd"}}`, nil},
		"addresses": {american.Replace(toolsInvoice), "Invoice", `"vendor_address":"S","invoiceeAddress":"S"`,
			`{"vendor_address":"14 Foundry Lane, Leeds LS1 4AP","invoiceeAddress":"7 Orchard Road, Suite 210, Springfield, IL 62704"}`, nil},
		"list of dictionaries": {spanishInvoice, "Invoice", `"line_items":{"type":"array","items":{"type":"object","additionalProperties":true}}`,
			`{"line_items":[{"description":"Tornillo de banco","quantity":2,"unit_price":85,"line_total":170.00},` +
				`{"description":"Juego de formones","quantity":4,"unit_price":32.5,"line_total":130.00}]}`, statuses{"line_items": doc.ValueGuessed}},
		"address in one line": {strings.Replace(toolsInvoice, "14 Foundry Lane\nLeeds LS1 4AP", "Harrowgate Tools Ltd - 14 Foundry Lane - Leeds LS1 4AP - Tel 0113 496 0000", 1),
			"Invoice", `"vendor_address":"S"`, `{"vendor_address":"14 Foundry Lane - Leeds LS1 4AP"}`, nil},
		"initials and synonyms": {"Lab Report\nDate of Birth: 1980-04-02\nPhysician: Dr. Alan Smithee\n\nTest         Result   Unit     Reference\n" +
			"Glucose      92       mg/dL    70-99\nCholesterol  210      mg/dL    <200", "Record", `"dob":"S","doctor":"S","results":{"items":{"properties":{"test":"S","value":"N"}}}`,
			`{"dob":"1980-04-02","doctor":"Dr. Alan Smithee","results":[{"test":"Glucose","value":92},{"test":"Cholesterol","value":210}]}`, statuses{"dob": doc.ValueGuessed}},
		"only printed units": {strings.Replace(toolsInvoice, "     2      ", " 2 pcs      ", 1), "Invoice", `"items":{"items":{"properties":{"quantity":"N","unit":"S"}}}`,
			`{"items":[{"quantity":2,"unit":"pcs"},{"quantity":4},{"quantity":10}]}`, nil},
		"name and description": {spanishInvoice, "Invoice", `"items":{"items":{"properties":{"description":"S","name":"S","amount":"N"}}}`,
			`{"items":[{"name":"Tornillo de banco","amount":170},{"name":"Juego de formones","amount":130}]}`, statuses{"items.name": doc.ValueGuessed}},
	} {
		t.Run(name, c.run)
	}
}

func TestSchemaGetsNoValueThatIsAbsent(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]schemaCase{
		"invoice": {toolsInvoice, "Invoice", `"total":"N","discount":"N","shipping":{"properties":{"amount":"N"}},"quantity":"N","due_date":"S","customer_id":"S"`,
			`{"total":432}`, statuses{"total": doc.ValueConfirmed}},
		"neighbouring heading": {"Receipt\n\nDescription     Interval       Quantity      Amount\nHosting         March                 1        9.00\n\nNotes:\nITEMS        QTY      UNIT PRICE", "Record",
			`"description":"S","notes":"S"`, `{}`, nil},
		"label with another meaning": {"Gas bill\n\nCustomer service: 0800 100 200\nStation: Leeds North\nShip no.: 605783\nService address: 12 Main Street\nTax: 3.38\nOrder no: 17", "Record",
			`"customer_id":"S","status":"S","shipping":"N","description":"S","tax_rate":"N","po_number":"S"`, `{}`, nil},
		"end of a longer label": {"Booking\n\nAgency Code\nSample type: Reference", "Record", `"agency":"S","sample_type":"S"`, `{"sample_type":"Reference"}`, nil},
		"text of another form": {"Contact\n\nEmail: see overleaf\nPhone: 0113 496 0000 or visit our shop\nClient: Ada Quill", "Record",
			`"email":"S","phone":"S","customer_id":"S"`, `{"phone":"0113 496 0000"}`, nil},
		"cell of any table": {labReport, "WaterAnalysis", `"result":"N","limit_value":"N","sample_number":"S"`,
			`{"sample_number":"26-118834"}`, statuses{"sample_number": doc.ValueGuessed}},
	} {
		t.Run(name, c.run)
	}
}

func TestSchemaFollowsDescriptions(t *testing.T) {
	t.Parallel()
	described := func(name, kind, description string) string {
		return `"` + name + `":{"type":"` + kind + `","description":"` + description + `"}`
	}
	onInvoice := func(name, kind, description, want string, status doc.ValueStatus) schemaCase {
		return schemaCase{toolsInvoice, "Invoice", described(name, kind, description), `{"` + name + `":` + want + `}`, statuses{name: status}}
	}
	for name, c := range map[string]schemaCase{
		"other party":    onInvoice("company_name", "string", "Name of the customer", `"Pellam Joinery Ltd"`, doc.ValueGuessed),
		"cents":          onInvoice("total", "integer", "Total in cents", "43200", doc.ValueGuessed),
		"per cent":       {labReport + "\n\nSalinity: 3.5 %", "WaterAnalysis", described("salinity", "number", "Salt content in percent"), `{"salinity":3.5}`, nil},
		"other currency": onInvoice("total", "number", "Total, in USD", "432", doc.ValueGuessed),
		"other field":    onInvoice("amount", "number", "The VAT amount", "72", doc.ValueGuessed),
		"same value":     onInvoice("total", "number", "Total amount due", "432", doc.ValueConfirmed),
		"paid invoice": {toolsInvoice + "\n                                          Paid            £432.00\n                                          Amount due        £0.00", "Invoice",
			described("total", "number", "Total amount due"), `{"total":432}`, nil},
		"date format":  onInvoice("date", "string", "As MM/DD/YYYY", `"03/16/2026"`, doc.ValueConfirmed),
		"other format": onInvoice("invoice_number", "string", "Digits only", `"HT-20418"`, doc.ValueGuessed),
		"ISO date": {labReport, "WaterAnalysis", described("collected_on", "string", "ISO 8601"), `{"collected_on":"2026-03-04"}`,
			statuses{"collected_on": doc.ValuePrinted}},
	} {
		t.Run(name, c.run)
	}
}

// E-invoice data is exact, but which property it belongs to may be a guess.
func TestSchemaAcceptsNoGuessFromAnEInvoice(t *testing.T) {
	t.Parallel()
	typ, err := jsonschema.Convert([]byte(`{"properties":{"total":{"type":"number"},"retailer":{"type":"string"},
		"items":{"items":{"properties":{"name":{"type":"string"},"description":{"type":"string"}}}}}}`), "own")
	if err != nil {
		t.Fatal(err)
	}
	exact := func(name string, of doc.FieldType, text string) doc.Field {
		return doc.Field{Name: name, Type: of, Value: text, Source: doc.FromXML, Confidence: 1}
	}
	w, items := WordsFromPages(doc.Reading{}), exact("line_items", doc.Table, "")
	items.Rows = [][]doc.Field{{exact("description", doc.Text, "Mooring line")}}
	w.file.Invoice = []doc.Field{exact("type_code", doc.Identifier, "380"), exact("seller_name", doc.Name, "Quay Chandlers"), exact("gross_total", doc.Money, "80.00"), items}
	out, err := New(Config{OCR: noOCR{}}).Answer(w, Question{Type: typ.Name, Types: []doc.Type{typ}})
	if err != nil {
		t.Fatal(err)
	}
	got, err := jsonschema.Shape(typ, out.Result)
	if want := `{"total":80,"retailer":"Quay Chandlers","items":[{"name":"Mooring line"}]}`; err != nil || string(got.Data) != want {
		t.Fatalf("got %s, %v, want %s", got.Data, err, want)
	}
	isAccepted := func(pointer string) bool { return got.Values[pointer].Accepted }
	if !isAccepted("/total") || slices.ContainsFunc([]string{"/retailer", "/items/0/name"}, isAccepted) {
		t.Errorf("values %+v", got.Values)
	}
}

func TestSchemaGetsTheAddressesOfAnEInvoice(t *testing.T) {
	t.Parallel()
	typ, err := jsonschema.Convert([]byte(`{"properties":{"vendor_address":{"type":"string"},"customer_address":{"type":"string"},
		"vendor":{"properties":{"state":{"type":"string"},"email":{"type":"string"}}}}}`), "own")
	if err != nil {
		t.Fatal(err)
	}
	w := WordsFromPages(doc.Reading{})
	for name, text := range map[string]string{
		"type_code": "380", "seller_address": "7 Orchard Road, 62704 Springfield", "seller_street": "7 Orchard Road", "seller_postcode": "62704",
		"seller_city": "Springfield", "seller_state": "IL", "seller_country": "US", "seller_email": "sales@quay.example",
		"buyer_address": "Hof 2, 89073 Ulm", "buyer_street": "Hof 2", "buyer_postcode": "89073", "buyer_city": "Ulm", "buyer_country": "DE",
	} {
		f := doc.Field{Name: name, Type: doc.Text, Value: text, Source: doc.FromXML, Confidence: 1}
		if strings.HasSuffix(name, "_address") {
			f.Type = doc.Address
		}
		w.file.Invoice = append(w.file.Invoice, f)
	}
	out, err := New(Config{OCR: noOCR{}}).Answer(w, Question{Type: typ.Name, Types: []doc.Type{typ}})
	if err != nil {
		t.Fatal(err)
	}
	const want = `{"vendor_address":"7 Orchard Road, Springfield, IL 62704","customer_address":"Hof 2, 89073 Ulm","vendor":{"state":"IL","email":"sales@quay.example"}}`
	if got, err := jsonschema.Shape(typ, out.Result); err != nil || string(got.Data) != want || !got.Values["/vendor_address"].Accepted {
		t.Errorf("got %s, %v, %+v", got.Data, err, got.Values)
	}
}
