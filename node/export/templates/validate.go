package templates

import (
	"cmp"
	"context"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/sys/english"
)

// The limits of a template, which every node holds in memory.
const (
	MaxColumns   = 200
	maxTemplates = 200
	maxName      = 100      // characters
	maxText      = 500      // characters of a heading, constant, tax code or note
	maxSize      = 32 << 10 // bytes of JSON
)

// NumberFormats lists the values of ExportTemplate.NumberFormat. The first is the default.
var NumberFormats = []string{"1234.56", "1234,56", "1,234.56", "1.234,56", "1 234,56", "1'234.56"}

// Separators lists the values of ExportTemplate.Separator. The first is the default.
var Separators = []string{",", ";", "\t", "|"}

// dateFormatPattern matches three parts with separators, or three parts of fixed width without.
var dateFormatPattern = regexp.MustCompile(`^((YYYY|YY|MM?|DD?)(\. |[-./ ])){2}(YYYY|YY|MM?|DD?)$|^(YYYY|YY|MM|DD){3}$`)

// HasBillLines reports whether the rows of t add up to the totals of invoices.
func HasBillLines(t accounting.ExportTemplate) bool {
	return t.Rows == accounting.RowsBillLines || t.Rows == accounting.RowsTaxRates
}

// normalise returns a copy of t with its defaults filled in. It checks all that does not depend on the document type.
func normalise(t accounting.ExportTemplate) (accounting.ExportTemplate, error) {
	t.Name, t.Destination, t.Columns = strings.TrimSpace(t.Name), strings.TrimSpace(t.Destination), slices.Clone(t.Columns)
	if t.Rows == "" && t.Table != "" {
		t.Rows = accounting.RowsTable
	}
	t.Rows, t.DateFormat = cmp.Or(t.Rows, accounting.RowsDocument), strings.ToUpper(t.DateFormat)
	encoded, err := json.Marshal(t)
	switch {
	case err != nil:
		return t, err
	case t.Name == "" || !isLine(t.Name, maxName) || !isLine(t.Destination, maxName):
		return t, doc.Errorf(doc.Invalid, "enter a name for the template: one line of at most %d characters", maxName)
	case !slices.Contains(doc.TemplateFormats(), t.Format):
		return t, doc.Errorf(doc.Invalid, "unknown template format %q: use %s", t.Format, english.Or(doc.TemplateFormats()))
	case len(t.Columns) == 0 || len(t.Columns) > MaxColumns:
		return t, doc.Errorf(doc.Invalid, "a template needs between 1 and %d columns", MaxColumns)
	case len(encoded) > maxSize || utf8.RuneCountInString(t.Notes) > maxText:
		return t, doc.Errorf(doc.Invalid, "the template is too large: shorten its texts")
	case slices.ContainsFunc(t.Columns, func(c accounting.TemplateColumn) bool { return c.MaxLength < 0 }):
		return t, doc.Errorf(doc.Invalid, "the maximum length of a column must be a positive whole number")
	case t.MaxRows < 0:
		return t, doc.Errorf(doc.Invalid, "the maximum number of rows must be a positive whole number")
	case t.DateFormat != "" && !isDateFormat(t.DateFormat):
		return t, doc.Errorf(doc.Invalid, "%q is not a date format: combine DD, MM and YYYY, as in DD.MM.YYYY", t.DateFormat)
	case t.NumberFormat != "" && !slices.Contains(NumberFormats, t.NumberFormat):
		return t, doc.Errorf(doc.Invalid, "unknown number format %q: use one of %q", t.NumberFormat, NumberFormats)
	case t.Separator != "" && !slices.Contains(Separators, t.Separator):
		return t, doc.Errorf(doc.Invalid, "unknown separator %q: use one of %q", t.Separator, Separators)
	}
	for i, c := range t.Columns {
		if !isLine(c.Heading, maxText) || !isLine(c.Value, maxText) {
			return t, doc.Errorf(doc.Invalid, "the heading and the text of column %d must each be one line of at most %d characters", i+1, maxText)
		}
		if strings.TrimSpace(c.Heading+c.Source+c.Fallback) == "" && !t.NoHeadings {
			return t, doc.Errorf(doc.Invalid, "column %d needs a heading", i+1)
		}
	}
	t.TaxCodes, err = normaliseTaxCodes(t.TaxCodes)
	return t, err
}

// normaliseTaxCodes returns codes with keys in the form that taxKey returns.
func normaliseTaxCodes(codes map[string]string) (map[string]string, error) {
	if len(codes) == 0 {
		return nil, nil
	}
	out := map[string]string{}
	for written, code := range codes {
		key := written
		if key != "AE" && key != "K" && key != otherRate {
			key = totals.ShortestDecimal(strings.Replace(strings.Trim(key, " %"), ",", ".", 1))
		}
		if _, repeated := out[key]; key == "" || repeated || !isLine(code, maxText) {
			return nil, doc.Errorf(doc.Invalid, "invalid tax code for %q: name each rate once, as a number, AE, K or other", written)
		}
		out[key] = code
	}
	return out, nil
}

func isLine(text string, limit int) bool {
	return utf8.ValidString(text) && utf8.RuneCountInString(text) <= limit && !strings.ContainsFunc(text, unicode.IsControl)
}

func isDateFormat(format string) bool {
	return dateFormatPattern.MatchString(format) && strings.Contains(format, "Y") && strings.Contains(format, "M") && strings.Contains(format, "D")
}

// typeOf returns the document type of t, and checks that the type has the rows that t asks for.
func (s *Service) typeOf(ctx context.Context, t accounting.ExportTemplate) (doc.Type, error) {
	typ, err := s.cfg.Types.Get(ctx, t.Type)
	if doc.CodeOf(err) == doc.NotFound {
		return typ, doc.Errorf(doc.Invalid, "the template %q is for the document type %q, which does not exist: edit or delete the template", t.Name, t.Type)
	}
	table, _ := typ.Field(t.Table)
	switch {
	case err != nil:
		return typ, err
	case t.Rows == accounting.RowsTable && table.Type != doc.Table:
		return typ, doc.Errorf(doc.Invalid, "the template %q uses the table %q, which the type %s does not have: edit the template", t.Name, t.Table, t.Type)
	case HasBillLines(t) && t.Type != doc.TypeBooked:
		return typ, doc.Errorf(doc.Invalid, "only invoices have bill lines and tax rates: choose other rows")
	case t.Rows != accounting.RowsTable && (t.Table != "" || t.Rows != "" && t.Rows != accounting.RowsDocument && !HasBillLines(t)):
		return typ, doc.Errorf(doc.Invalid, "invalid rows %q: use document, bill_lines or tax_rates without a table, or table with the name of a table", t.Rows)
	}
	return typ, nil
}

// layoutOf returns the layout of a normalised template, without its headings.
func layoutOf(t accounting.ExportTemplate) export.Layout {
	l := export.Layout{Format: t.Format, Title: t.Name, DateFormat: t.DateFormat}
	if t.Format == doc.ExportCSV {
		number := cmp.Or(t.NumberFormat, NumberFormats[0])
		l.Thousands, l.Decimal, _ = strings.Cut(number[1:len(number)-2], "234")
		l.Separator, l.BOM, l.NoHeadings = rune(cmp.Or(t.Separator, Separators[0])[0]), t.BOM, t.NoHeadings
	}
	return l
}
