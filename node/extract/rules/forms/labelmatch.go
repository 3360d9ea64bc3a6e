package forms

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// AdaptLabels learns from an example document how the fields of the type t are labelled in print. Users often
// define a type without checking the printed wording. It returns t with similar printed labels added, such as "Net
// amount payable" for the field "Net pay". A field whose own label appears in the example is not matched.
func AdaptLabels(reading doc.Reading, t doc.Type) doc.Type {
	reading, _ = layout.Deskew(reading)
	text := layout.Arrange(reading)
	var tables TableRows
	if len(t.Schema) > 0 {
		tables = FindTableRows(text)
	}
	t.Fields = assignLabels(findPrintedLabels(text, tables), t.Fields, "")
	return t
}

// assignLabels matches field definitions to the labels printed on an example document. It returns a copy of fields
// in which each field has gained the printed label that suits it best. table is the title of the enclosing table
// if the fields are table columns, and "" otherwise.
func assignLabels(printed []printedLabel, fields []doc.FieldSpec, table string) []doc.FieldSpec {
	out := slices.Clone(fields)
	taken := map[string]bool{} // labels already assigned to a field
	for _, f := range out {
		for _, l := range f.Labels {
			taken[value.Squash(l)] = true
		}
	}
	type told struct {
		field   int
		caption printedLabel
		much    float64
		quoted  bool // fields may share a quoted label, like the two ends of a period
	}
	var all []told
	columns := map[string]bool{} // labels that more likely belong to a column
	for i, f := range out {
		out[i].Columns = assignLabels(printed, f.Columns, f.Title)
		for _, c := range printed {
			if slices.ContainsFunc(out[i].Columns, func(o doc.FieldSpec) bool { return slices.Contains(o.Labels, c.text) }) {
				columns[c.text] = true
				taken[value.Squash(c.text)] = taken[value.Squash(c.text)] || c.multiline
			}
		}
	}
	if table == "" {
		printed = slices.DeleteFunc(slices.Clone(printed), func(c printedLabel) bool { return c.headsColumn })
	}
	isPrinted := squashedTexts(printed)
	done := map[int]bool{} // fields that already have a printed label
	for i, f := range out {
		done[i] = f.Type == doc.Table || slices.ContainsFunc(f.Labels, func(l string) bool { return isPrinted[value.Squash(l)] })
		if done[i] {
			continue
		}
		d, similarity := parseDescription(f), similarityTo(f)
		first := table != "" && isTextType(f.Type) && !slices.ContainsFunc(fields[:i], func(o doc.FieldSpec) bool { return isTextType(o.Type) })
		for _, c := range printed {
			score, quoted := d.scoreLabel(c.withoutNote())
			if table != "" || f.Pointer == "" || !isLooseMatch(f, c.withoutNote()) {
				score = max(score, similarity(c.withoutNote()))
			}
			if isInitialism(f.Title, c.withoutNote()) {
				score = max(score, 1-synonymPenalty)
			}
			if short := withoutDateWords(f); c.beforeDate && short.Title != "" {
				score = max(score, labelSimilarity(short, c.withoutNote())-inflectionPenalty)
			}
			if d.namesBox(c) {
				score = max(score, d.wordOverlap(c.withoutNote())) + boxNumberBonus
			}
			if first { // "Materials | Hours | Rate" heads a table titled "Materials"
				score = max(score, labelSimilarity(doc.FieldSpec{Title: table}, c.withoutNote())-tableTitlePenalty)
			}
			if columns[c.text] {
				score -= columnLabelPenalty
			}
			if score > minLabelScore {
				all = append(all, told{i, c, score, quoted})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b told) int { return cmp.Compare(b.much, a.much) })
	for _, x := range all {
		f := &out[x.field]
		if form := value.Squash(x.caption.text); !done[x.field] && (x.quoted || !taken[form] || isTextType(f.Type) && labelCoversTitle(x.caption.text, f.Title)) {
			f.Labels = append(x.caption.searchForms(), f.Labels...)
			done[x.field], taken[form] = true, true
		}
	}
	for i := range out {
		if !done[i] {
			out[i].Labels = append(slices.Clone(out[i].Labels), addressOwnerLabel(out, i)...)
		}
		out[i].Labels = labelsWithQuoted(out[i])
	}
	return markDateRanges(out)
}

func squashedTexts(labels []printedLabel) map[string]bool {
	texts := make(map[string]bool, len(labels))
	for _, l := range labels {
		texts[value.Squash(l.text)] = true
	}
	return texts
}

const (
	minLabelScore      = 0.6  // score that a label must exceed
	extraWordPenalty   = 0.08 // penalty per extra word in the label
	maxLabelWords      = 6    // words per label
	minStemLen         = 3    // shortest common prefix of two forms of a word
	minStemRatio       = 0.55 // minimum common prefix as a fraction of the longer word
	minCompoundPartLen = 4    // shortest final part of a compound word
	inflectionPenalty  = 0.05 // penalty per word with a different ending
	synonymPenalty     = 0.15 // penalty per word that is only a synonym

	boxNumberBonus     = 1.0  // bonus for a box number that the description names
	columnLabelPenalty = 0.2  // penalty for a label that a table column uses
	tableTitlePenalty  = 0.03 // penalty for matching a first column by the table's title
)

// labelSimilarity scores how well a printed label matches the title or any label of f, allowing for inflection and
// synonyms. A full match scores about 1.
func labelSimilarity(f doc.FieldSpec, label string) float64 { return similarityTo(f)(label) }

// similarityTo returns labelSimilarity for f. It normalises the names of f once, because a field can have hundreds.
func similarityTo(f doc.FieldSpec) func(label string) float64 {
	names := append([]string{f.Title}, f.Labels...)
	nameWords := make([][]string, len(names))
	for i, name := range names {
		nameWords[i] = significantWords(name)
	}
	return func(label string) float64 {
		best, labelWords := 0.0, significantWords(label)
		for i, words := range nameWords {
			stems := countMatching(words, labelWords, sameStem)
			n := countMatching(words, labelWords, func(a, b string) bool { return sameStem(a, b) || areSynonyms(a, b) })
			if n == 0 {
				continue
			}
			penalty := inflectionPenalty*float64(stems-countMatching(words, labelWords, differsByAffix)) + synonymPenalty*float64(n-stems) // "insurer" is not "insured"
			score := float64(n)/float64(len(words)) - extraWordPenalty*float64(max(0, len(labelWords)-n)) - penalty
			if hasNumberWord(names[i]) && hasNumberWord(label) || endsWithSameShortWord(names[i], label) {
				score += extraWordPenalty / 2 // prefer "Invoice no." to "Invoice", and "Lab report ID" to "Test report"
			}
			best = max(best, score)
		}
		return best
	}
}

// endsWithSameShortWord reports whether name and label end with the same word, which significantWords drops as too short.
func endsWithSameShortWord(name, label string) bool {
	a, b := normalisedWords(name), normalisedWords(label)
	return len(a) > 1 && len(b) > 1 && a[len(a)-1] == b[len(b)-1] && utf8.RuneCountInString(a[len(a)-1]) < minStemLen
}

// isLooseMatch reports whether the title of f has only one significant word, and label uses that word for something else:
// "Customer service" is no customer, "Station" no status, and "Ship to" no amount. Nobody reviews what a guessed
// label gives for an imported field.
func isLooseMatch(f doc.FieldSpec, label string) bool {
	words, printed := significantWords(f.Title), significantWords(label)
	if len(words) != 1 || len(printed) == 0 {
		return false
	}
	if words[0] == "number" { // "PO number" needs its initials
		return slices.ContainsFunc(normalisedWords(f.Title), func(w string) bool {
			return !isNumberWord(w) && !strings.Contains(value.Squash(label), w)
		})
	}
	if all := normalisedWords(label); f.Type == doc.Number && !hasNumberWord(f.Title) && (hasNumberWord(label) || locale.Is("until", all[len(all)-1])) {
		return true
	}
	for i, w := range slices.Backward(printed) {
		if differsByAffix(words[0], w) || len(w) == minStemLen && isAbbreviation(w, words[0]) {
			return false
		}
		if areSynonyms(words[0], w) { // unless another term of business changes its meaning
			return slices.ContainsFunc(printed[:i], func(other string) bool { return synonymGroups(other) != nil && !areSynonyms(other, w) })
		}
		if !slices.ContainsFunc(neutralWords, func(neutral string) bool { return areSynonyms(w, neutral) }) {
			break
		}
	}
	return true
}

// neutralWords, and their synonyms, only state the kind of value at the end of a label.
var neutralWords = []string{"name", "amount", "date", "reference", "due"}

// isInitialism reports whether title consists of the initials of the words of label, as "DOB" does of "Date of birth".
func isInitialism(title, label string) bool {
	var initials []byte
	for _, w := range slices.DeleteFunc(normalisedWords(label), func(w string) bool { return w == "" }) {
		initials = append(initials, w[0])
	}
	return len(initials) >= minStemLen && string(initials) == value.Squash(title)
}

// withoutDateWords shortens the title of the date field f by removing words for "date". This lets the title "Date
// reported" match the printed label "Reported". Only Title is set in the result. It is empty if no words remain or
// f is not a date field.
func withoutDateWords(f doc.FieldSpec) doc.FieldSpec {
	words := slices.DeleteFunc(significantWords(f.Title), func(w string) bool { return areSynonyms(w, "date") })
	if f.Type != doc.Date {
		words = nil
	}
	return doc.FieldSpec{Title: strings.Join(words, " ")}
}

// isNumberWord reports whether w is a word for "number", such as "no".
func isNumberWord(w string) bool { return locale.Is("numbers", w) }

func hasNumberWord(text string) bool { return slices.ContainsFunc(normalisedWords(text), isNumberWord) }

// isNumberLabel reports whether text is the label of a number rather than a value: "Invoice no.".
func isNumberLabel(text string) bool {
	words := normalisedWords(text)
	return len(words) > 1 && isNumberWord(words[len(words)-1]) && !value.HasDigit(text)
}

// significantWords returns the normalised words of text that are useful for matching labels. It drops short words
// and words for "number", such as "no". If text has a word for "number" and no other useful word, the result is
// the single word "number".
func significantWords(text string) []string {
	var out, numbers []string
	for _, w := range normalisedWords(text) {
		switch {
		case isNumberWord(w):
			numbers = append(numbers, "number")
		case utf8.RuneCountInString(w) >= minStemLen:
			out = append(out, w)
		}
	}
	if len(out) == 0 {
		return numbers
	}
	return out
}

// sameStem reports whether two words share a stem ("pay", "payable"), one is the final part of the other ("Datum",
// "Lieferdatum"), or one abbreviates the other.
func sameStem(a, b string) bool {
	if len(a) > len(b) {
		a, b = b, a
	}
	if len(a) >= minCompoundPartLen && strings.HasSuffix(b, a) && mayEndCompound(a) {
		return true
	}
	if len(a) == minStemLen && isAbbreviation(a, b) {
		return true
	}
	n := 0
	for n < len(a) && a[n] == b[n] {
		n++
	}
	return n >= minStemLen && (n == len(a) && (n > minStemLen || len(b) <= 3*n) || float64(n) >= minStemRatio*float64(len(b)))
}

// differsByAffix reports whether one word is the other plus a prefix or suffix: "consignee" and "consignees".
func differsByAffix(a, b string) bool {
	if len(a) > len(b) {
		a, b = b, a
	}
	return sameStem(a, b) && (strings.HasPrefix(b, a) || strings.HasSuffix(b, a))
}

// isAbbreviation reports whether the three-letter word short abbreviates long, as "qty" does "quantity".
func isAbbreviation(short, long string) bool {
	if len(long) <= len(short)+1 || short[0] != long[0] || short[len(short)-1] != long[len(long)-1] {
		return false
	}
	return strings.IndexByte(long[1:len(long)-1], short[1]) >= 0 && !strings.ContainsAny(short[1:], "aeiou")
}
