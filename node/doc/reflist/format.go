package reflist

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Format is the notation of a column, or a user's choice of its type and notation.
type Format string

// The formats.
const (
	AsText       Format = "text"
	DecimalPoint Format = "decimal-point" // 1,234.50
	DecimalComma Format = "decimal-comma" // 1.234,50
	DayFirst     Format = "day-first"     // 31/12/2026
	MonthFirst   Format = "month-first"   // 12/31/2026
	AsYesNo      Format = "yes-no"
	// Ambiguous is the notation of a column with cells that have two readings, and whose other cells show neither
	// notation, or both. A user cannot choose it.
	Ambiguous Format = "ambiguous"
)

// Choices lists the formats that a user can choose.
var Choices = []Format{AsText, DecimalPoint, DecimalComma, DayFirst, MonthFirst, AsYesNo}

// Formats holds the chosen formats by the names of their columns. It implements flag.Value.
type Formats map[string]Format

// String returns f in the form that Set accepts.
func (f Formats) String() string {
	var pairs []string
	for _, column := range slices.Sorted(maps.Keys(f)) {
		pairs = append(pairs, column+"="+string(f[column]))
	}
	return strings.Join(pairs, ",")
}

// Set adds choices such as "born=day-first,fee=decimal-comma". Errors: Invalid.
func (f Formats) Set(text string) error {
	for pair := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ',' }) {
		column, format, _ := strings.Cut(strings.TrimSpace(pair), "=")
		if !slices.Contains(Choices, Format(format)) {
			return doc.Errorf(doc.Invalid,
				"%q is not a column's format: write COLUMN=FORMAT with text, decimal-point, decimal-comma, day-first, month-first or yes-no", pair)
		}
		f[column] = Format(format)
	}
	return nil
}
