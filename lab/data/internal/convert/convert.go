// Package convert turns publishers' labels into the labels.jsonl that recto learning eval and the tests read. It uses none of
// Recto's readers, because the labels judge them.
package convert

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

// Document is a downloaded document with its publisher's labels.
type Document struct {
	Name       string // the path in the set
	Content    []byte
	Labels     []byte // the label file, or nil if there is none
	Line       int    // the document's line in a shared label file, from 1
	Attachment string // the SHA-256 of the attachment that holds the labels
}

func (d Document) id() string {
	return strings.TrimSuffix(path.Base(d.Name), path.Ext(d.Name))
}

type object = map[string]any

// A Converter adds a document's labels to its record, and adds the files that the record refers to.
type Converter func(d Document, record object, files map[string][]byte) error

// Converters holds the converters by the names that lists use.
var Converters = map[string]Converter{
	"cii":          convertCII,
	"funsd":        convertFUNSD,
	"invoice2data": convertInvoice2Data,
	"kleister":     convertKleister,
	"zxing":        convertZXing,
}

// Convert returns labels.jsonl, ordered by ID, and the other label files, by their paths in the set.
func (c Converter) Convert(documents []Document) (map[string][]byte, error) {
	files := map[string][]byte{}
	var lines bytes.Buffer
	for _, d := range slices.SortedFunc(slices.Values(documents), func(a, b Document) int { return strings.Compare(a.id(), b.id()) }) {
		record := object{"id": d.id(), "file": d.Name}
		if err := c(d, record, files); err != nil {
			return nil, fmt.Errorf("convert the labels of %s: %w", d.Name, err)
		}
		if err := json.NewEncoder(&lines).Encode(record); err != nil {
			return nil, err
		}
	}
	files["labels.jsonl"] = lines.Bytes()
	return files, nil
}

// sampleNumber matches what follows the symbology in an ID such as ean13-extension-1-32.
var sampleNumber = regexp.MustCompile(`-\d+-.*`)

// convertZXing reads a barcode's payload. The ID starts with the symbology, or with "falsepositives" if there is no barcode.
func convertZXing(d Document, record object, _ map[string][]byte) error {
	fields := object{}
	if d.Labels != nil {
		fields["text"] = string(d.Labels)
	}
	record["symbology"] = sampleNumber.ReplaceAllString(d.id(), "")
	record["fields"], record["negative"] = fields, record["symbology"] == "falsepositives"
	return nil
}

// convertInvoice2Data reads the expected result of one of invoice2data's tests.
func convertInvoice2Data(d Document, record object, _ map[string][]byte) error {
	var invoices []map[string]json.RawMessage
	if err := json.Unmarshal(d.Labels, &invoices); err != nil {
		return err
	}
	if len(invoices) != 1 {
		return fmt.Errorf("the label file has %d invoices instead of one", len(invoices))
	}
	record["fields"], record["vendor"] = invoices[0], invoices[0]["issuer"]
	return nil
}

// convertKleister reads a line of key=value pairs, in which underscores stand for spaces.
func convertKleister(d Document, record object, _ map[string][]byte) error {
	lines := slices.Collect(strings.Lines(string(d.Labels)))
	if d.Line < 1 || d.Line > len(lines) {
		return fmt.Errorf("the label file has no line %d", d.Line)
	}
	values := map[string][]string{}
	for pair := range strings.FieldsSeq(lines[d.Line-1]) {
		key, value, ok := strings.Cut(pair, "=")
		if !ok {
			return fmt.Errorf("%q is not key=value", pair)
		}
		values[key] = append(values[key], strings.ReplaceAll(value, "_", " "))
	}
	fields := object{}
	for key, list := range values {
		fields[key] = list
		if key != "party" && len(list) == 1 {
			fields[key] = list[0]
		}
	}
	record["fields"] = fields
	return nil
}
