package einvoice

import (
	"encoding/xml"
	"io"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/sys/charset"
)

// Class is the relation of a file to the formats of e-invoices.
type Class int

// The classes.
const (
	Other       Class = iota // not XML, or XML that does not look like an invoice
	Supported                // of a format that ParseFile knows, although the file may be damaged or not an invoice
	Unsupported              // XML that looks like an invoice of another format
)

// invoiceName matches the names and namespaces of the outer elements of other invoice formats.
var invoiceName = regexp.MustCompile(`(?i)invoic|credit_?note|rechnung|gutschrift|fa[ck]tur|fattur|fatura|szamla|isdoc|teapps|` +
	`^(nfs-?e|compnfse|dte|enviodte|hdon|standardbusinessdocument)$`)

// Classify returns the class of a file by its outer elements.
func Classify(src []byte) (class Class) {
	const outerElements, outerDepth, headBytes = 200, 3, 64 << 10
	head := strings.TrimSpace(charset.Decode(src[:min(len(src), headBytes)], charset.Hints{Default: charset.Western}).Text)
	if !strings.HasPrefix(head, "<") {
		return Other
	}
	d := xml.NewDecoder(strings.NewReader(head))
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil } // the names of interest are ASCII
	for seen, depth := 0, 0; seen < outerElements; {
		token, err := d.Token()
		if err != nil {
			break
		}
		switch t := token.(type) {
		case xml.EndElement:
			depth--
		case xml.StartElement:
			n := &markup.Node{Name: t.Name.Local, Space: t.Name.Space}
			seen, depth = seen+1, depth+1
			switch known := isInvoice(n) || findNationalFormat(n) != nil; {
			case depth == 1 && (known || n.Name == "StandardBusinessDocument"):
				return Supported
			case known, depth == 1 && invoiceName.MatchString(n.Space),
				depth == 1 && invoiceName.MatchString(n.Name), depth <= outerDepth && isInvoiceElement(n.Name):
				class = Unsupported
			}
		}
	}
	return class
}

// isInvoiceElement reports whether an element with this name holds an invoice within an envelope.
func isInvoiceElement(name string) bool {
	return strings.EqualFold(name, "Invoice") || name == "InvoiceDetailRequest"
}
