// Package einvoice reads electronic invoices: ZUGFeRD 1, ZUGFeRD 2 and
// Factur-X, XRechnung in both syntaxes, and any other UN/CEFACT
// CrossIndustryInvoice or UBL Invoice and CreditNote. It also reads the national
// formats KSeF, FatturaPA, Facturae, ebInterface, CFDI and NF-e, each of which
// is a mapping table (see format).
//
// It guarantees that a value is exactly what the file says, in canonical form;
// sums are checked and reported, never corrected. It never opens anything the
// file points to, expands no entity and reads no more than a bounded size.
package einvoice

import (
	"errors"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/sys/charset"
)

const ublSpace = "urn:oasis:names:specification:ubl:schema:xsd:"

// ParseFile reads one e-invoice. Its fields have canonical values, the Source doc.FromXML and the Confidence 1. name becomes
// the Name of the result.
//
// Errors are *doc.Error: Invalid with DetailDamaged for bytes that are not
// well-formed XML or over the bounds, and with DetailUnsupported for XML that
// is not an invoice or holds several (see Split).
func ParseFile(name string, xml []byte, encoding charset.Hints) (_ File, err error) {
	var root *markup.Node
	var content charset.Decoded
	if len(xml) > maxBytes {
		err = markup.ErrLimits
	} else {
		content = charset.Decode(xml, encoding)
		root, err = parseTree(content.Text, encoding.Chosen != "")
	}
	if errors.Is(err, markup.ErrLimits) {
		return File{}, doc.Unreadable(doc.DetailDamaged, "This XML is larger or more deeply nested than an invoice may be.", err)
	}
	if err != nil {
		return File{}, doc.Unreadable(doc.DetailDamaged, "This XML file is damaged or cut off.", err)
	}
	national := findNationalFormat(root)
	if national == nil {
		root = unwrap(root)
	}
	b := &builder{}
	switch {
	case national != nil:
		if err := b.parseNational(national, root); err != nil {
			return File{}, err
		}
	case root == nil:
		return File{}, doc.Unreadable(doc.DetailUnsupported, "This XML file is not an electronic invoice that Recto knows (CII, ZUGFeRD, Factur-X, XRechnung, UBL, KSeF, FatturaPA, Facturae, ebInterface, CFDI, NF-e).", nil)
	case strings.HasPrefix(root.Space, ublSpace):
		b.ubl, b.profile = true, root.Str("CustomizationID")
		b.parseInvoice(root)
	default:
		b.profile = root.Str("ExchangedDocumentContext|SpecifiedExchangedDocumentContext/GuidelineSpecifiedDocumentContextParameter/ID")
		b.parseInvoice(root)
	}
	b.check()
	if content.Guessed {
		b.warnings = append(b.warnings, doc.NewWarning(doc.WarnEncodingGuessed, content.Encoding))
	}
	return File{Name: name, Fields: b.fields, Warnings: b.warnings, Profile: b.profile, Attachments: b.attachments}, nil
}

// unwrap gives the invoice's own element: the root, or what a Peppol envelope
// (StandardBusinessDocument) holds, or nil.
func unwrap(root *markup.Node) *markup.Node {
	for _, n := range append([]*markup.Node{root}, root.Kids...) {
		if isInvoice(n) && (n == root || root.Name == "StandardBusinessDocument") {
			return n
		}
	}
	return nil
}

func isInvoice(n *markup.Node) bool {
	switch n.Name {
	case "CrossIndustryInvoice", "CrossIndustryDocument":
		return strings.Contains(n.Space, n.Name)
	case "Invoice", "CreditNote":
		return strings.HasPrefix(n.Space, ublSpace)
	}
	return false
}
