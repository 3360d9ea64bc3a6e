package e2e_test

import (
	"archive/zip"
	"bytes"
	"encoding/csv"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/booking"
)

// This file reads the amounts of a finished invoice from every output of a node.

// parseCents returns a decimal amount in cents. An empty text is 0, and a text that is no amount is math.MinInt32.
func parseCents(text string) int {
	amount, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
	if err != nil && text != "" {
		return math.MinInt32
	}
	return int(math.Round(amount * 100))
}

// outputRow holds the cells of a row of an output, by heading.
type outputRow map[string]string

// output is one way in which the amounts of an invoice leave a node.
type output struct {
	name string
	read func() ([]outputRow, error)
	// want holds the sum of each column over all rows, in cents.
	want map[string]int
}

// outputsOf returns the outputs of d, which is a finished invoice, with the amounts that were approved.
func (p *paymentRun) outputsOf(d *trackedDocument) []output {
	ctx, a, query := p.t.Context(), d.amounts, doc.Query{Type: doc.TypeBooked, Reference: d.name}
	fields := a.byField()
	fields["due_total"] = a.due()
	sheet := map[string]int{"Net total": a.net, "Tax total": a.tax, "Gross total": a.gross, "Amount to pay": a.due()}
	export := func(parse rowParser, req doc.Export) func() ([]outputRow, error) {
		req.Query = query
		return func() ([]outputRow, error) { return parse.read(p.admin.Export(ctx, req)) }
	}
	template := func(parse rowParser, name string) func() ([]outputRow, error) {
		return func() ([]outputRow, error) {
			request := doc.Export{Query: query}
			if name != "default" && (a.due() != a.gross || booking.HasOtherPayee(d.record)) {
				request.Bills = doc.BillsManual
			}
			return parse.read(p.admin.ExportWithTemplate(ctx, request, name, true))
		}
	}
	settings := doc.Datev{Consultant: 1001, Client: 1, Year: "2026-01-01", Expense: "4930", Skip: true,
		Vendors: []doc.DatevVendor{{TaxID: d.record.Result.Field("seller_vat_id").Value, Account: "70001"}}}
	outputs := []output{
		{name: "the default template", read: template(parseSheet, "default"), want: sheet},
		{name: "the readable spreadsheet", read: export(parseSheet, doc.Export{Format: doc.ExportXLSX, Readable: true}), want: sheet},
		{name: "Excel", read: export(parseSheet, doc.Export{Format: doc.ExportXLSX}), want: fields},
		{name: "CSV", read: export(parseCSV, doc.Export{Format: doc.ExportCSV}), want: fields},
		{name: "JSON Lines", read: export(parseJSONLine, doc.Export{Format: doc.ExportLines}), want: fields},
		{name: "the Xero template", read: template(parseCSV, "xero"), want: map[string]int{"*UnitAmount": a.net, "TaxAmount": a.tax}},
		{name: "the QuickBooks template", read: template(parseCSV, "quickbooks"), want: map[string]int{"*LineAmount": a.gross, "LineTaxAmount": a.tax}},
		{name: "DATEV", want: map[string]int{"Umsatz (ohne Soll/Haben-Kz)": a.gross}, read: func() ([]outputRow, error) {
			return rowParser(parseDatev).read(p.admin.Datev(ctx, doc.Export{Query: query}, settings))
		}},
		{name: "UBL", read: func() ([]outputRow, error) { return rowParser(parseUBLTotals).read(p.admin.UBL(ctx, d.record.ID)) }, want: map[string]int{
			"TaxExclusiveAmount": a.net, "TaxInclusiveAmount": a.gross, "PrepaidAmount": a.prepaid, "PayableRoundingAmount": 0, "PayableAmount": a.due(),
		}},
		{name: "PostgreSQL", read: func() ([]outputRow, error) { return p.readPostgres(d.record), nil }, want: fields},
	}
	if d.record.Result.Facts().Number == "" { // approved before the model found the number, which these formats require
		outputs = slices.DeleteFunc(outputs, func(o output) bool {
			return slices.Contains([]string{"the Xero template", "the QuickBooks template", "UBL"}, o.name)
		})
	}
	if d.record.Revision > d.restored { // a restore sends no messages
		outputs = append(outputs, output{name: "the webhook", read: func() ([]outputRow, error) { return p.readWebhook(d.record), nil }, want: fields})
	}
	return outputs
}

// verifyOutputs fails the test unless every output has the approved amounts of d, which is a finished invoice.
func (p *paymentRun) verifyOutputs(d *trackedDocument) {
	var faults []error
	for _, o := range p.outputsOf(d) {
		rows, err := o.read()
		switch {
		case err != nil:
			faults = append(faults, fmt.Errorf("%s fails: %w", o.name, err))
		case len(rows) == 0:
			faults = append(faults, fmt.Errorf("%s leaves the invoice out", o.name))
		default:
			faults = append(faults, o.compare(rows))
		}
	}
	if err := errors.Join(faults...); err != nil {
		p.reportf(d, "the invoice was approved with %v, but\n%v", d.amounts, err)
	}
	p.effective["outputs checked"]++
	if d.amounts.due() != d.printed.due() {
		p.effective["outputs checked after a correction"]++
	}
}

// compare returns an error for each column whose sum is not the approved amount.
func (o output) compare(rows []outputRow) (err error) {
	for _, column := range slices.Sorted(maps.Keys(o.want)) {
		sum := 0
		for _, row := range rows {
			sum += parseCents(row[column])
		}
		if sum != o.want[column] {
			err = errors.Join(err, fmt.Errorf("%s has %s %.2f, want %s", o.name, column, float64(sum)/100, money(o.want[column])))
		}
	}
	return err
}

// rowParser returns the rows of an exported file.
type rowParser func(file []byte) ([]outputRow, error)

func (parse rowParser) read(body io.ReadCloser, err error) ([]outputRow, error) {
	file, err := readDownload(body, err)
	if err != nil || len(file) == 0 {
		return nil, err
	}
	return parse(file)
}

func parseCSV(file []byte) ([]outputRow, error) { return parseDelimited(file, ',') }

func parseDatev(file []byte) ([]outputRow, error) {
	_, bookings, _ := bytes.Cut(file, []byte("\n")) // the first line describes the batch
	return parseDelimited(bookings, ';')
}

func parseDelimited(file []byte, separator rune) (rows []outputRow, err error) {
	r := csv.NewReader(bytes.NewReader(file))
	r.Comma = separator
	lines, err := r.ReadAll()
	for i := 1; i < len(lines); i++ {
		row := outputRow{}
		for k, heading := range lines[0] {
			row[heading] = lines[i][k]
		}
		rows = append(rows, row)
	}
	return rows, err
}

func parseJSONLine(file []byte) ([]outputRow, error) {
	var members map[string]any
	err := json.Unmarshal(file, &members)
	return []outputRow{rowOfMembers(members)}, err
}

func rowOfMembers(members map[string]any) outputRow {
	row := outputRow{}
	for name, value := range members {
		if value != nil {
			row[name] = fmt.Sprint(value)
		}
	}
	return row
}

// parseSheet returns the rows of the first sheet of an Excel file.
func parseSheet(file []byte) (rows []outputRow, err error) {
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		return nil, err
	}
	part, err := fs.ReadFile(archive, "xl/worksheets/sheet1-1.xml")
	if err != nil {
		return nil, err
	}
	var sheet struct {
		Rows []struct {
			Cells []struct {
				Name   string `xml:"r,attr"`
				Number string `xml:"v"`
				Text   string `xml:"is>t"`
			} `xml:"c"`
		} `xml:"sheetData>row"`
	}
	err = xml.Unmarshal(part, &sheet)
	headings := map[string]string{}
	for i, r := range sheet.Rows {
		row := outputRow{}
		for _, c := range r.Cells {
			if column := strings.TrimRight(c.Name, "0123456789"); i == 0 {
				headings[column] = c.Text
			} else {
				row[headings[column]] = c.Number + c.Text
			}
		}
		if i > 0 {
			rows = append(rows, row)
		}
	}
	return rows, err
}

func parseUBLTotals(file []byte) ([]outputRow, error) {
	var invoice struct {
		Totals struct {
			Amounts []struct {
				XMLName xml.Name
				Value   string `xml:",chardata"`
			} `xml:",any"`
		} `xml:"LegalMonetaryTotal"`
	}
	err := xml.Unmarshal(file, &invoice)
	row := outputRow{}
	for _, amount := range invoice.Totals.Amounts {
		row[amount.XMLName.Local] = amount.Value
	}
	return []outputRow{row}, err
}

// readPostgres waits until the database has the revision r, and returns the totals of the view of invoices with the
// other amounts from the table of fields.
func (p *paymentRun) readPostgres(r doc.Record) []outputRow {
	const query = `SELECT name, value FROM recto.fields WHERE document = '%[1]s' AND name IN ('prepaid_total', 'due_total')
		UNION ALL SELECT total, amount::text FROM recto.invoices,
			LATERAL (VALUES ('net_total', net), ('tax_total', tax), ('gross_total', gross)) totals (total, amount)
			WHERE document = '%[1]s' AND checked AND amount IS NOT NULL`
	p.await(fmt.Sprintf("PostgreSQL has revision %d", r.Revision), func() bool {
		found, err := p.postgres.TryQuery(p.t.Context(), p.database, fmt.Sprintf("SELECT revision >= %d FROM recto.headers WHERE document = '%s'", r.Revision, r.ID))
		return err == nil && found == "t" // the node may not have created the tables yet
	})
	row := outputRow{}
	for line := range strings.Lines(p.postgres.Query(p.t, p.database, fmt.Sprintf(query, r.ID))) {
		name, amount, _ := strings.Cut(strings.TrimSpace(line), " ")
		row[name] = amount
	}
	return []outputRow{row}
}

// webhookReceiver stores the fields of the webhook messages about finished documents.
type webhookReceiver struct {
	url    string
	fields sync.Map // outputRow by revisionID
}

type revisionID struct {
	document doc.ID
	revision uint64
}

func startWebhookReceiver(t *testing.T) *webhookReceiver {
	receiver := &webhookReceiver{}
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var message struct {
			Data struct {
				Document doc.ID         `json:"document"`
				Revision uint64         `json:"revision"`
				State    doc.State      `json:"state"`
				Fields   map[string]any `json:"fields"`

				Payment *doc.PaymentInstruction `json:"payment"`
			} `json:"data"`
		}
		if json.NewDecoder(r.Body).Decode(&message) == nil && message.Data.State == doc.StateDone {
			row := rowOfMembers(message.Data.Fields)
			maps.Copy(row, columnsOfInstruction(message.Data.Payment))
			receiver.fields.Store(revisionID{message.Data.Document, message.Data.Revision}, row)
		}
	}))
	t.Cleanup(server.Close)
	receiver.url = server.URL
	return receiver
}

// readWebhook waits for the message about the revision r, and returns its fields.
func (p *paymentRun) readWebhook(r doc.Record) []outputRow {
	var fields any
	p.await(fmt.Sprintf("the webhook has received revision %d", r.Revision), func() (found bool) {
		fields, found = p.webhook.fields.Load(revisionID{r.ID, r.Revision})
		return found
	})
	return []outputRow{fields.(outputRow)}
}
