package convert

import (
	"bytes"
	"compress/zlib"
	"crypto/sha256"
	"encoding/xml"
	"fmt"
	"io"
	"strings"
	"time"
)

// These tables map labels to paths in a Cross Industry Invoice. See element.find for the syntax.
var (
	headerPaths = map[string]string{
		"invoice_number":    "*ExchangedDocument/ID",
		"type_code":         "*ExchangedDocument/TypeCode",
		"invoice_date":      "*ExchangedDocument/IssueDateTime/DateTimeString",
		"buyer_reference":   "*/*Agreement/BuyerReference",
		"order_reference":   "*/*Agreement/BuyerOrderReferencedDocument/*ID",
		"delivery_date":     "*/*Delivery/ActualDeliverySupplyChainEvent/OccurrenceDateTime/DateTimeString",
		"currency":          "*/*Settlement/InvoiceCurrencyCode",
		"payment_reference": "*/*Settlement/PaymentReference",
		"iban":              "*/*Settlement/*PaymentMeans/*/IBANID",
		"bic":               "*/*Settlement/*PaymentMeans/*/BICID",
		"due_date":          "*/*Settlement/*PaymentTerms/DueDateDateTime/DateTimeString",
		"line_total":        "*/*Settlement/*Summation/LineTotalAmount",
		"allowance_total":   "*/*Settlement/*Summation/AllowanceTotalAmount",
		"charge_total":      "*/*Settlement/*Summation/ChargeTotalAmount",
		"net_total":         "*/*Settlement/*Summation/TaxBasisTotalAmount",
		"tax_total":         "*/*Settlement/*Summation/TaxTotalAmount",
		"gross_total":       "*/*Settlement/*Summation/GrandTotalAmount",
		"prepaid_total":     "*/*Settlement/*Summation/TotalPrepaidAmount",
		"due_total":         "*/*Settlement/*Summation/DuePayableAmount",
	}
	partyPaths = map[string]string{
		"name":     "Name",
		"postcode": "PostalTradeAddress/PostcodeCode",
		"city":     "PostalTradeAddress/CityName",
		"country":  "PostalTradeAddress/CountryID",
		"vat_id":   "SpecifiedTaxRegistration/ID=VA",
		"tax_no":   "SpecifiedTaxRegistration/ID=FC",
	}
	taxPaths  = map[string]string{"rate": "*ApplicablePercent", "basis": "BasisAmount", "amount": "CalculatedAmount", "category": "CategoryCode"}
	itemPaths = map[string]string{
		"pos":         "AssociatedDocumentLineDocument/LineID",
		"article_no":  "SpecifiedTradeProduct/SellerAssignedID",
		"description": "SpecifiedTradeProduct/Name",
		"quantity":    "*Delivery/BilledQuantity",
		"unit_price":  "*Agreement/NetPriceProductTradePrice/ChargeAmount",
		"tax_rate":    "*Settlement/ApplicableTradeTax/*ApplicablePercent",
		"line_total":  "*Settlement/*Summation/LineTotalAmount",
	}
)

// convertCII takes the labels of a ZUGFeRD or Factur-X invoice from its XML attachment. The pages need not show every
// labelled value.
func convertCII(d Document, record object, files map[string][]byte) error {
	attachment, err := findStream(d.Content, d.Attachment)
	if err != nil {
		return err
	}
	var root element
	if err := xml.Unmarshal(attachment, &root); err != nil {
		return err
	}
	fields := root.labels(headerPaths)
	for _, role := range []string{"Seller", "Buyer"} {
		for name, value := range root.first("*/*Agreement/" + role + "TradeParty").partyLabels() {
			fields[strings.ToLower(role)+"_"+name] = value
		}
	}
	tables := map[string][]object{}
	for _, tax := range root.find("*/*Settlement/ApplicableTradeTax") {
		tables["taxes"] = append(tables["taxes"], tax.labels(taxPaths))
	}
	for _, item := range root.find("*/IncludedSupplyChainTradeLineItem") {
		row := item.labels(itemPaths)
		if unit := item.first(itemPaths["quantity"]).Unit; unit != "" {
			row["unit"] = unit
		}
		tables["line_items"] = append(tables["line_items"], row)
	}
	for name, rows := range tables {
		fields[name] = rows
	}
	name := "xml/" + d.id() + ".xml"
	record["fields"], record["vendor"], record["xml"], files[name] = fields, fields["seller_name"], name, attachment
	record["kind"] = "invoice"
	record["profile"] = strings.TrimSpace(root.first("*Context/GuidelineSpecifiedDocumentContextParameter/ID").Text)
	return nil
}

// findStream returns the plain or deflated stream of a PDF that has the given SHA-256. The hash makes a parser unnecessary.
func findStream(pdf []byte, hash string) ([]byte, error) {
	for part := range bytes.SplitSeq(pdf, []byte("endstream")) {
		for _, keyword := range []string{"stream\r\n", "stream\n"} {
			_, stream, _ := bytes.Cut(part, []byte(keyword))
			candidates := [][]byte{stream, bytes.TrimSuffix(stream, []byte("\n")), bytes.TrimSuffix(stream, []byte("\r\n"))}
			if r, err := zlib.NewReader(bytes.NewReader(stream)); err == nil {
				inflated, _ := io.ReadAll(r) // a damaged stream has another hash
				candidates = [][]byte{inflated}
			}
			for _, content := range candidates {
				if fmt.Sprintf("%x", sha256.Sum256(content)) == hash {
					return content, nil
				}
			}
		}
	}
	return nil, fmt.Errorf("the PDF has no attachment with the SHA-256 %q", hash)
}

type element struct {
	XMLName  xml.Name
	Scheme   string    `xml:"schemeID,attr"`
	Unit     string    `xml:"unitCode,attr"`
	Text     string    `xml:",chardata"`
	Children []element `xml:",any"`
}

// find returns the elements at a path of local names. A leading * matches any prefix, because ZUGFeRD 1 and 2 use
// different ones, and NAME=X requires the scheme X.
func (e element) find(path string) (found []element) {
	if path == "" {
		return []element{e}
	}
	step, rest, _ := strings.Cut(path, "/")
	step, scheme, _ := strings.Cut(step, "=")
	suffix, isPattern := strings.CutPrefix(step, "*")
	for _, child := range e.Children {
		matches := child.XMLName.Local == step || isPattern && strings.HasSuffix(child.XMLName.Local, suffix)
		if matches && (scheme == "" || child.Scheme == scheme) {
			found = append(found, child.find(rest)...)
		}
	}
	return found
}

// first returns the first element at a path, or an empty element.
func (e element) first(path string) element {
	if found := e.find(path); len(found) > 0 {
		return found[0]
	}
	return element{}
}

// labels returns the values at those paths that have one.
func (e element) labels(paths map[string]string) object {
	labels := object{}
	for name, path := range paths {
		if found := e.first(path); strings.TrimSpace(found.Text) != "" {
			labels[name] = found.value()
		}
	}
	return labels
}

// partyLabels returns the labels of a seller or buyer. The street consists of all address lines.
func (e element) partyLabels() object {
	labels := e.labels(partyPaths)
	var lines []string
	for _, name := range []string{"LineOne", "LineTwo", "LineThree"} {
		if line := e.first("PostalTradeAddress/" + name).value(); line != "" {
			lines = append(lines, line)
		}
	}
	if len(lines) > 0 {
		labels["street"] = strings.Join(lines, ", ")
	}
	return labels
}

// value returns the element's text. Dates are in ISO 8601, and numbers lose trailing zeros, except for an amount's cents.
func (e element) value() string {
	name, text := e.XMLName.Local, strings.TrimSpace(e.Text)
	whole, fraction, _ := strings.Cut(text, ".")
	fraction = strings.TrimRight(fraction, "0")
	switch {
	case name == "DateTimeString":
		if date, err := time.Parse("20060102", text); err == nil {
			return date.Format(time.DateOnly)
		}
	case name == "ChargeAmount", name == "BilledQuantity", strings.HasSuffix(name, "Percent"):
		return strings.TrimSuffix(whole+"."+fraction, ".")
	case strings.HasSuffix(name, "Amount"):
		return whole + "." + fraction + strings.Repeat("0", max(0, 2-len(fraction)))
	}
	return text
}
