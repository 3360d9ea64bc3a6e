package ink

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// The probabilities that OCR must give to the weakest character of a legible word.
const (
	minHandwritten = 0.98
	minPrinted     = 0.8
)

// minProseWords is the number of words from which a value may be a name or an address, and not a code or a quantity.
const minProseWords = 3

// maxCorrectionGap is the greatest distance between a printed number and its correction, in heights of the number.
const maxCorrectionGap = 3

// CheckValues returns fs, the fields of a document of type t, with the handwritten values marked, and with a doubt about
// each value that is illegible or struck out, or that assumes a signature. It can be repeated after the values have
// changed, and then withdraws the doubts that no longer apply.
func CheckValues(t doc.Type, fs []doc.Field, pages []doc.Page) []doc.Field {
	fs = slices.Clone(fs)
	doubtAssumedSignatures(t, fs)
	if slices.ContainsFunc(pages, hasSignals) {
		newScan(pages).checkFields(t, fs)
	}
	doubtCrossedRows(t, fs, pages)
	doubtCrossedValues(t, fs, pages)
	return fs
}

// checkFields checks the ink of fs, and modifies its elements.
func (s scan) checkFields(t doc.Type, fs []doc.Field) {
	for i := range fs {
		switch spec, _ := t.Field(fs[i].Name); {
		case spec.Role() == doc.RoleDocumentKind: // a heading is not transcribed
		case fs[i].Type == doc.Table:
			s.checkTable(&fs[i], fs)
		default:
			s.checkValue(&fs[i], context{fields: fs, isConfirmed: accept.IsSoleReading(fs[i]) && fitsSum(t, fs, i)})
		}
	}
	CheckCalculated(fs)
}

// fitsSum reports whether fs[i], which only a language model has read, adds up with amounts that OCR has read.
func fitsSum(t doc.Type, fs []doc.Field, i int) bool {
	f := fs[i]
	fs = slices.Clone(fs)
	fs[i] = doc.Field{Name: f.Name, Type: f.Type, Value: f.Value, Page: f.Page, Box: f.Box} // its evidence would make the sum circular
	return slices.ContainsFunc(validate.SumsWith(t, fs, f.Name), validate.SumResult.Confirms)
}

// CheckCalculated gives each calculated value in fs the doubt of a struck-out term, such as the total that an amount due
// repeats, until a reviewer has settled the term. It modifies the elements of fs.
func CheckCalculated(fs []doc.Field) {
	for i, f := range fs {
		if f.Method != accept.Derived || accept.IsReadFromImage(f) {
			continue
		}
		accept.SetInkDoubt(&fs[i], accept.StruckOut, slices.ContainsFunc(fs, func(term doc.Field) bool {
			return term.Method != accept.Derived && term.Type == f.Type && accept.HasInkDoubt(term, accept.StruckOut) &&
				!accept.Has(term, accept.Reviewed) && term.Page == f.Page && overlap(term.Box, f.Box)
		}))
	}
}

func overlap(a, b *doc.Box) bool { return a != nil && b != nil && a.Overlaps(*b) }

// MarkEntered sets Handwritten in those of fs, and of their cells, that a reviewer has entered and that have a place on
// the pages. It modifies the elements of fs.
func MarkEntered(fs []doc.Field, pages []doc.Page) {
	if !slices.ContainsFunc(pages, hasSignals) {
		return
	}
	s := newScan(pages)
	mark := func(f *doc.Field) {
		if words := s.wordsOf(*f); f.Source == doc.FromPerson && len(words) > 0 {
			f.Handwritten = isHandwritten(words)
		}
	}
	for i := range fs {
		if f := &fs[i]; f.Type != doc.Table {
			mark(f)
		} else if f.Source == doc.FromPerson {
			accept.ForCells(f, mark)
			f.Handwritten = slices.ContainsFunc(slices.Concat(f.Rows...), func(cell doc.Field) bool { return cell.Handwritten })
		}
	}
}

// context is what the surroundings of a value add to its own evidence.
type context struct {
	fields      []doc.Field // of the document; nil in a table
	isInTable   bool
	isConfirmed bool // by an equation, the sum of its column, or the product of its row
}

// confirms reports whether a sum, a product or a check digit shows that the characters of f were read correctly.
func (in context) confirms(f doc.Field) bool { return in.isConfirmed || accept.IsSpellingConfirmed(f) }

// checkTable checks the cells of table, which is one of the fields fs.
func (s scan) checkTable(table *doc.Field, fs []doc.Field) {
	columns := balancedColumns(*table, fs)
	rows := make([][]doc.Field, len(table.Rows))
	for i, row := range table.Rows {
		hasProduct := slices.ContainsFunc(row, func(cell doc.Field) bool { return slices.Contains(cell.Checks, accept.Product) }) &&
			!slices.ContainsFunc(row, func(cell doc.Field) bool { return isFactor(cell) && cell.Method == accept.Derived })
		rows[i] = slices.Clone(row)
		for k, cell := range row {
			s.checkValue(&rows[i][k], context{isInTable: true, isConfirmed: slices.Contains(columns, cell.Name) || hasProduct && isFactor(cell)})
		}
	}
	if len(rows) > 0 {
		table.Rows = rows
	}
	inherit(table, slices.Concat(rows...))
}

func isFactor(cell doc.Field) bool { return cell.Name == "quantity" || cell.Name == "unit_price" }

// balancedColumns returns the names of the columns of table that add up to one of the printed amounts among fs.
func balancedColumns(table doc.Field, fs []doc.Field) []string {
	if accept.Has(table, accept.OnlyItem) {
		return nil
	}
	var amounts []string
	for _, f := range fs {
		if f.Type == doc.Money && f.Method != accept.Derived && !accept.IsSoleReading(f) {
			amounts = append(amounts, f.Value)
		}
	}
	// Only the values are added, because ColumnsAddingUpTo would refuse the table for the doubts of an earlier call.
	values := make([][]doc.Field, len(table.Rows))
	for i, row := range table.Rows {
		for _, cell := range row {
			values[i] = append(values[i], doc.Field{Name: cell.Name, Type: cell.Type, Value: cell.Value})
		}
	}
	return doc.Field{Type: doc.Table, Rows: values}.ColumnsAddingUpTo(amounts)
}

// checkValue checks a single value, a cell, or the parts of a structured value.
func (s scan) checkValue(f *doc.Field, in context) {
	switch {
	case !isTranscribed(*f):
	case len(f.Parts) > 0 && f.Value != "":
		in.isInTable = in.isInTable || strings.HasPrefix(f.Value, "[")
		f.Parts = slices.Clone(f.Parts)
		for i := range f.Parts {
			s.checkValue(&f.Parts[i], in)
			f.Parts[i] = accept.AsPart(f.Parts[i])
		}
		inherit(f, f.Parts)
	default:
		if accept.IsSoleReading(*f) && in.confirms(*f) {
			accept.SetInkDoubt(f, accept.Illegible, false)
		}
		if words := s.wordsOf(*f); len(words) > 0 {
			s.checkWords(f, append(words, s.findAccountParts(*f)...), in)
		}
	}
}

// isTranscribed reports whether f may repeat words that OCR has read. The box of a calculated value only encloses its terms.
func isTranscribed(f doc.Field) bool {
	return slices.Contains([]doc.Source{"", doc.FromOCR, doc.FromText, doc.FromLLMLocal, doc.FromLLMCloud}, f.Source) &&
		f.Method != accept.Derived && f.Method != methodSignature
}

// checkWords records what the words from which f was read show about f.
func (s scan) checkWords(f *doc.Field, words []doc.Word, in context) {
	byHand := isHandwritten(words)
	if byHand {
		accept.MarkHandwritten(f)
	}
	if accept.IsReadFromImage(*f) {
		return
	}
	if f.Value == "" && byHand && !accept.IsGuessed(*f) { // a language model found no value in the result of OCR
		accept.Record(f, accept.EntryUnread)
	}
	hasDigit := value.HasDigit(f.Value)
	testsPrint := hasDigit && !in.isInTable && !isProse(f.Value)
	isWeak := byHand && hasWeakWord(words, minHandwritten) || !byHand && testsPrint && hasWeakWord(findNumberWords(f.Value, words), minPrinted)
	isIllegible := f.Value != "" && (isWeak || lacksDigits(*f)) && !in.confirms(*f)
	isStruck := slices.ContainsFunc(words, isStruckInScan)
	accept.SetInkDoubt(f, accept.Illegible, isIllegible)
	accept.SetInkDoubt(f, accept.StruckOut, hasDigit && (isStruck || !value.HasLetters(f.Value, 1) && s.isJoinedByHand(*f, words, in)))
}

// hasWeakWord reports whether OCR gave a character of words less than the given probability.
func hasWeakWord(words []doc.Word, least float32) bool {
	return slices.ContainsFunc(words, func(w doc.Word) bool { return w.Weakest > 0 && w.Weakest < least })
}

// findNumberWords returns those of words that may have supplied the digits of the value v. The box of a postcode or an
// account often encloses its whole line, whose other numbers say nothing about v.
func findNumberWords(v string, words []doc.Word) []doc.Word {
	numbers := slices.DeleteFunc(slices.Clone(words), func(w doc.Word) bool { return !value.HasDigit(w.Text) })
	var own []doc.Word
	digits, spelled := masterdata.Digits(v), ""
	for _, w := range numbers {
		if part := masterdata.Digits(w.Text); strings.Contains(digits, part) || strings.Contains(part, digits) {
			own, spelled = append(own, w), spelled+part
		}
	}
	if !strings.Contains(spelled, digits) { // v has another notation, as a date has
		return numbers
	}
	return own
}

// isProse reports whether text consists mainly of words, as a name or an address does.
func isProse(text string) bool {
	return len(strings.Fields(text)) >= minProseWords && value.HasLetters(text, countDigits(text)+1)
}

// isHandwritten reports whether at least half of the characters of words are handwritten. A lone currency sign is
// too little to tell.
func isHandwritten(words []doc.Word) bool {
	if len(words) == 1 && utf8.RuneCountInString(words[0].Text) == 1 && len(value.FindCurrencies(words[0].Text, value.Hints{})) > 0 {
		return false
	}
	byHand, all := 0, 0
	for _, w := range words {
		n := utf8.RuneCountInString(w.Text)
		if all += n; w.Handwritten {
			byHand += n
		}
	}
	return byHand > 0 && 2*byHand >= all
}

// isJoinedByHand reports whether the number f, which was read from words, has printed digits and handwritten ones. Outside
// a table, a handwritten number directly beside f counts too, unless it is another value. A single digit there is often a tick.
func (s scan) isJoinedByHand(f doc.Field, words []doc.Word, in context) bool {
	hasDigits := func(byHand bool) bool {
		return slices.ContainsFunc(words, func(w doc.Word) bool { return w.Handwritten == byHand && value.HasDigit(w.Text) })
	}
	box := s.boxOf(f)
	isCorrection := func(w doc.Word) bool {
		gap := max(w.Box[0]-box[2], box[0]-w.Box[2])
		return w.Handwritten && gap <= maxCorrectionGap*box.H() && layout.Overlap(w.Box, box) > 0.5 &&
			countDigits(w.Text) > max(1, len(w.Text)/2) && !s.isExtracted(f.Page, w.Box, in.fields)
	}
	return hasDigits(false) && (hasDigits(true) || !in.isInTable && slices.ContainsFunc(s.page(f.Page).Words, isCorrection))
}

func countDigits(text string) (n int) {
	for _, r := range text {
		if unicode.IsDigit(r) {
			n++
		}
	}
	return n
}

// inherit gives a table or a structured value the mark and the doubts of its members.
func inherit(whole *doc.Field, members []doc.Field) {
	if slices.ContainsFunc(members, func(f doc.Field) bool { return f.Handwritten }) {
		accept.MarkHandwritten(whole)
	}
	if accept.IsReadFromImage(*whole) {
		return
	}
	for _, doubt := range []*accept.Reason{accept.Illegible, accept.StruckOut} {
		accept.SetInkDoubt(whole, doubt, slices.ContainsFunc(members, func(f doc.Field) bool { return accept.HasInkDoubt(f, doubt) }))
	}
}
