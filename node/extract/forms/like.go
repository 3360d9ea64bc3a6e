package forms

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// Like gives a type the captions of an example that say what its fields are called in other words: "Net amount payable" for
// "Net pay". People describe a type before they think of what is printed. A field whose own labels stand there stays as it is.
func Like(reading doc.Reading, t doc.Type) doc.Type {
	reading, _ = layout.Straight(reading)
	t.Fields = like(captionsOn(layout.Of(reading)), t.Fields, "")
	return t
}

// like gives fields the captions that say what they are called: the columns of a table, where table is the title of one.
func like(captions []caption, fields []doc.FieldSpec, table string) []doc.FieldSpec {
	out := slices.Clone(fields)
	taken := map[string]bool{} // captions that are some field's own
	for _, f := range out {
		for _, l := range f.Labels {
			taken[value.Squash(l)] = true
		}
	}
	type told struct {
		field   int
		caption caption
		much    float64
		quoted  bool // several fields may quote one caption, as the two ends of a period do
	}
	var all []told
	columns := map[string]bool{} // captions that are rather those of a column
	for i, f := range out {
		out[i].Columns = like(captions, f.Columns, f.Title)
		for _, c := range captions {
			if slices.ContainsFunc(out[i].Columns, func(o doc.FieldSpec) bool { return slices.Contains(o.Labels, c.text) }) {
				columns[c.text] = true
				taken[value.Squash(c.text)] = taken[value.Squash(c.text)] || c.head
			}
		}
	}
	done := map[int]bool{} // they have a caption that stands there
	for i, f := range out {
		done[i] = f.Type == doc.Table || slices.ContainsFunc(captions, func(c caption) bool { return hasLabel(f.Labels, c.text) })
		if done[i] {
			continue
		}
		d := describedBy(f)
		first := table != "" && ofWords(f.Type) && !slices.ContainsFunc(fields[:i], func(o doc.FieldSpec) bool { return ofWords(o.Type) })
		for _, c := range captions {
			much, quoted := d.tells(c.said())
			much = max(much, alike(f, c.said()))
			if short := undated(f); c.day && short.Title != "" {
				much = max(much, alike(short, c.said())-otherForm)
			}
			if d.isBox(c) {
				much = max(much, d.shares(c.said())) + numberedLike
			}
			if first { // "Materials | Hours | Rate" are those of a table of materials
				much = max(much, alike(doc.FieldSpec{Title: table}, c.said())-tableLike)
			}
			if columns[c.text] {
				much -= columnLike
			}
			if much > leastLike {
				all = append(all, told{i, c, much, quoted})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b told) int { return cmp.Compare(b.much, a.much) })
	for _, x := range all {
		f := &out[x.field]
		if form := value.Squash(x.caption.text); !done[x.field] && (x.quoted || !taken[form] || ofWords(f.Type) && covers(x.caption.text, f.Title)) {
			f.Labels = append(x.caption.labels(), f.Labels...)
			done[x.field], taken[form] = true, true
		}
	}
	for i := range out {
		if !done[i] {
			out[i].Labels = append(slices.Clone(out[i].Labels), besides(out, i)...)
		}
		out[i].Labels = withQuoted(out[i])
	}
	return spans(out)
}

const (
	leastLike  = 0.6  // of the words of a field's name, less what the caption has besides
	otherWord  = 0.08 // what each of these counts
	mostLike   = 6    // words of a caption
	leastStem  = 3    // letters that two forms of a word have in common
	longerStem = 0.55 // of the longer one
	leastHead  = 4    // letters of the end of a compound
	otherForm  = 0.05 // what each word counts less that has another ending
	synonym    = 0.15 // and one that only means the same

	numberedLike = 1.0  // what the number of a box counts that a description names
	columnLike   = 0.2  // and what a caption counts less that a column has
	tableLike    = 0.03 // what the title of a table counts less for its first column than the column's own
)

// alike says how much of a field's name a caption has, in whatever form of its words.
func alike(f doc.FieldSpec, caption string) float64 {
	best := 0.0
	for _, name := range append([]string{f.Title}, f.Labels...) {
		words, there := wordsIn(name), wordsIn(caption)
		stems := among(words, there, sameStem)
		n := among(words, there, func(a, b string) bool { return sameStem(a, b) || means(a, b) })
		if n == 0 {
			continue
		}
		less := otherForm*float64(stems-among(words, there, kin)) + synonym*float64(n-stems) // an insurer is not who is insured
		much := float64(n)/float64(len(words)) - otherWord*float64(max(0, len(there)-n)) - less
		if countsNumber(name) && countsNumber(caption) {
			much += otherWord / 2 // "Invoice no.", and not "Invoice"
		}
		best = max(best, much)
	}
	return best
}

// undated gives a field of dates without the words that only say so: the "Date reported" may stand behind "Reported". Its
// title is empty where no others are left, or it has other values.
func undated(f doc.FieldSpec) doc.FieldSpec {
	words := slices.DeleteFunc(wordsIn(f.Title), func(w string) bool { return means(w, "date") })
	if f.Type != doc.Date {
		words = nil
	}
	return doc.FieldSpec{Title: strings.Join(words, " ")}
}

// isNumberWord says of a word whether it only tells that a field has a number.
func isNumberWord(w string) bool { return locale.Is("numbers", w) }

func countsNumber(text string) bool { return slices.ContainsFunc(plainWords(text), isNumberWord) }

// isNumbering says whether a text is the caption of a number, and not one: "Invoice no.".
func isNumbering(text string) bool {
	words := plainWords(text)
	return len(words) > 1 && isNumberWord(words[len(words)-1]) && !value.HasDigit(text)
}

func wordsIn(text string) []string {
	var out, numbers []string
	for _, w := range plainWords(text) {
		switch {
		case isNumberWord(w):
			numbers = append(numbers, "number")
		case utf8.RuneCountInString(w) >= leastStem:
			out = append(out, w)
		}
	}
	if len(out) == 0 {
		return numbers
	}
	return out
}

// sameStem says whether two words begin alike, as "pay" and "payable", or one is what the other is a kind of, as "Datum" of
// "Lieferdatum".
func sameStem(a, b string) bool {
	if len(a) > len(b) {
		a, b = b, a
	}
	if len(a) >= leastHead && strings.HasSuffix(b, a) {
		return true
	}
	if len(a) == leastStem && shortFor(a, b) {
		return true
	}
	n := 0
	for n < len(a) && a[n] == b[n] {
		n++
	}
	return n >= leastStem && (n == len(a) && (n > leastStem || len(b) <= 3*n) || float64(n) >= longerStem*float64(len(b)))
}

// kin says whether one of two words is the other with something before or behind it: "consignee" and "consignees".
func kin(a, b string) bool {
	if len(a) > len(b) {
		a, b = b, a
	}
	return sameStem(a, b) && (strings.HasPrefix(b, a) || strings.HasSuffix(b, a))
}

// shortFor says whether a word of three letters is what is left of a longer one: "qty" of "quantity".
func shortFor(short, long string) bool {
	if len(long) <= len(short)+1 || short[0] != long[0] || short[len(short)-1] != long[len(long)-1] {
		return false
	}
	return strings.IndexByte(long[1:len(long)-1], short[1]) >= 0 && !strings.ContainsAny(short[1:], "aeiou")
}
