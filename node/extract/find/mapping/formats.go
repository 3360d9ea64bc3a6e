package mapping

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/induction"
)

// asksFor reports whether the title or description of spec asks for a format that vocabulary.json names.
func asksFor(spec doc.FieldSpec, format string) bool {
	return loadVocabulary().formats[format].MatchString(spec.Title + ": " + spec.Description)
}

var currencyInDescription = regexp.MustCompile(`\b(?:[Ii]n|en) ([A-Z]{3})\b`)

// contradicts reports whether the description of spec asks for something else than the built-in field f: another
// currency, or a conversion that Reformat does not make.
func contradicts(spec doc.FieldSpec, f doc.Field) bool {
	if m := currencyInDescription.FindStringSubmatch(spec.Description); m != nil && f.Type == doc.Money && f.Currency != m[1] {
		return len(value.FindCurrencies(m[1], value.Hints{})) > 0
	}
	return asksFor(spec, "unsupported")
}

// Reformat converts, in place, the values in fs to the formats that the descriptions of specs ask for: dates in a given
// order, and amounts in cents. hints returns the conventions of the document.
func Reformat(specs []doc.FieldSpec, fs []doc.Field, hints func() value.Hints) {
	for _, spec := range specs {
		convert := converterOf(spec, hints)
		for i := range fs {
			if convert != nil && fs[i].Name == spec.Name && fs[i].Model != induction.Reader { // examples have the format
				convert(&fs[i])
			}
		}
	}
}

// converterOf returns the function that converts a value of spec, or nil if spec asks for no format.
func converterOf(spec doc.FieldSpec, hints func() value.Hints) func(*doc.Field) {
	switch {
	case spec.Type == doc.Table:
		return columnConverter(spec, hints)
	case spec.Structured:
		return nil
	case asksFor(spec, "cents"):
		return convertToCents
	case spec.Type != doc.Text:
		return nil
	}
	if layout := dateLayout(spec); layout != "" {
		return func(f *doc.Field) { convertDate(f, layout, hints()) }
	}
	if asksFor(spec, "printed") {
		return func(f *doc.Field) {
			if _, err := time.Parse(time.DateOnly, f.Value); err == nil && f.Box != nil && f.Raw != "" && !isTaught(*f) {
				amend(f, value.Tidy(f.Raw))
			}
		}
	}
	return nil
}

func columnConverter(table doc.FieldSpec, hints func() value.Hints) func(*doc.Field) {
	converters := map[string]func(*doc.Field){}
	for _, column := range table.Columns {
		if convert := converterOf(column, hints); convert != nil {
			converters[column.Name] = convert
		}
	}
	if len(converters) == 0 {
		return nil
	}
	return func(f *doc.Field) {
		wasGuessed := hasGuessedCell(*f)
		accept.ForCells(f, func(cell *doc.Field) {
			if convert := converters[cell.Name]; convert != nil {
				convert(cell)
			}
		})
		if !wasGuessed && hasGuessedCell(*f) {
			*f = accept.Unconfirm(*f, maxGuessConfidence)
		}
	}
}

func amend(f *doc.Field, text string) {
	if text != f.Value {
		f.Alternatives = nil // they have the former format
		accept.RecordValue(f, accept.Reformatted, text, 0)
	}
}

// convertToCents converts an amount to the minor unit of its currency. The result is a guess, because a page may print
// cents itself.
func convertToCents(f *doc.Field) {
	decimals := value.CurrencyDecimals(f.Currency)
	if slices.Contains(loadVocabulary().WithoutCents, f.Currency) {
		decimals = 0
	}
	whole, fraction, _ := strings.Cut(f.Value, ".")
	if isTaught(*f) || !plainDecimal.MatchString(f.Value) {
		return
	}
	fraction += strings.Repeat("0", decimals)
	cents := leadingZeros.ReplaceAllString(whole+fraction[:decimals], "$1$2") + "." + fraction[decimals:]
	*f = asGuess(*f)
	amend(f, strings.TrimSuffix(strings.TrimRight(cents, "0"), "."))
}

var (
	plainDecimal = regexp.MustCompile(`^-?\d+(\.\d+)?$`)
	leadingZeros = regexp.MustCompile(`^(-?)0+(\d)`)
	// datePattern matches YYYY-MM-DD, DD/MM/YY, TT.MM.JJJJ and JJ/MM/AAAA.
	datePattern = regexp.MustCompile(`(?i)\b(?:(?:yyyy|jjjj|aaaa)[-./]?mm[-./]?(?:dd|tt|jj)|(?:(?:dd|tt|jj)[-./]mm|mm[-./]dd)[-./](?:yyyy|jjjj|aaaa|yy))\b`)
	layoutParts = strings.NewReplacer("yyyy", "2006", "jjjj", "2006", "aaaa", "2006", "yy", "06", "mm", "01", "dd", "02", "tt", "02", "jj", "02")
)

// dateLayout returns the layout, for package time, of the date that the description of spec asks for, or "".
func dateLayout(spec doc.FieldSpec) string {
	if pattern := datePattern.FindString(spec.Description); pattern != "" {
		return layoutParts.Replace(strings.ToLower(pattern))
	}
	if asksFor(spec, "iso_date") {
		return time.DateOnly
	}
	return ""
}

// maxTextAroundDate is the number of characters that may accompany a date, enough for a weekday.
const maxTextAroundDate = 12

// convertDate writes the value of f in layout, if it is a single date without a time.
func convertDate(f *doc.Field, layout string, h value.Hints) {
	date, err := time.Parse(time.DateOnly, f.Value)
	if err != nil {
		found := value.FindDates(f.Value, h)
		if len(found) != 1 || f.Value != value.Tidy(f.Raw) && isTaught(*f) { // a template has converted it
			return
		}
		if rest := f.Value[:found[0].Start] + f.Value[found[0].End:]; len(rest) > maxTextAroundDate || value.HasDigit(rest) {
			return
		}
		if date, err = time.Parse(time.DateOnly, found[0].Value); err != nil {
			return
		}
		if h.Order == value.Guessed && value.IsAmbiguousDate(f.Value) && date.Format(layout) != f.Value {
			accept.Record(f, accept.Ambiguous)
		}
	}
	amend(f, date.Format(layout))
}
