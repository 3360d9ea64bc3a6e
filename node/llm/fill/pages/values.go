package pages

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

// maxRivals is the number of locations from which Value chooses.
const maxRivals = 200

// Next returns the first location of a text of type t on or below a line, or else the last one above it.
func (f *Finder) Next(t doc.FieldType, text string, line int) (Location, bool) {
	all := f.Find(t, text)
	if len(all) == 0 {
		return Location{}, false
	}
	return all[min(firstFrom(all, line), len(all)-1)], true
}

// Value finds on the page the value that an LLM gave for field s, and returns false if it is not there. If
// the text occurs several times, it prefers cited.Line. Next it prefers a location beside or below the field's label, and then one where no other value was
// found.
func (f *Finder) Value(s doc.FieldSpec, cited Citation) (Location, bool) {
	all := f.Find(s.Type, cited.Text)
	if len(all) == 0 {
		return Location{}, false
	}
	all = all[max(0, min(firstFrom(all, cited.Line-1), len(all)-maxRivals)):]
	all = all[:min(len(all), maxRivals)]
	labels := labelWords(s)
	best := slices.MaxFunc(all, func(a, b Location) int {
		return cmp.Or(
			compareBool(a.Row+1 == cited.Line, b.Row+1 == cited.Line),
			cmp.Compare(f.labelScore(a, labels), f.labelScore(b, labels)),
			cmp.Compare(f.taken[spotOf(b)], f.taken[spotOf(a)]),
			cmp.Compare(b.Grade, a.Grade),
			cmp.Compare(b.Row, a.Row), // the topmost wins a tie
		)
	})
	f.taken[spotOf(best)]++
	return best, true
}

// IsAtLabel reports whether a whole label of field s stands before or above the words at p.
func (f *Finder) IsAtLabel(s doc.FieldSpec, p Location) bool {
	return f.labelScore(p, labelWords(s)) >= labelAboveWeight
}

// AfterLabel returns the entry after the name, title or a label of field s, if all such entries have the same text.
func (f *Finder) AfterLabel(s doc.FieldSpec) (Location, bool) {
	var places []Location
	for _, words := range labelWords(s) {
		places = append(places, f.findEntries(strings.Join(words, " "))...)
	}
	if len(places) == 0 || slices.ContainsFunc(places, func(p Location) bool { return p.Raw != places[0].Raw }) {
		return Location{}, false
	}
	return places[0], true
}

// findEntries returns the texts after the cells or words that are the label name. The label ends with a colon or an equals sign,
// unless one figure is all that follows on its line.
func (f *Finder) findEntries(name string) (places []Location) {
	all := f.Find(doc.Text, name)
	for _, at := range all[:min(len(all), maxRivals)] {
		line := f.text.Rows[at.Row]
		for _, cell := range line.Cells {
			text := strings.Replace(strings.Join(strings.Fields(line.TextOf(cell)), " ")+" ", " = ", ": ", 1)
			label, rest, hasColon := strings.Cut(text, ": ")
			if value.Squash(label) != value.Squash(name) {
				continue
			}
			if rest == "" && cell.To < len(line.Tokens) {
				next := line.CellOf(cell.To)
				isFigure := next.To == len(line.Tokens) && cell.From == 0 && locate.IsMostlyDigits(line.TextOf(next))
				if !strings.Contains(line.TextOf(next), ":") && (hasColon || isFigure) {
					rest, cell.To = line.TextOf(next), next.To
				}
			}
			if rest != "" && !strings.Contains(rest, ": ") { // otherwise the entry is blank, or runs into the next
				places = append(places, Location{Raw: strings.TrimSpace(rest), Page: at.Page, Row: at.Row, Box: line.BoxOf(cell)})
			}
		}
	}
	return places
}

// IsAtDescribedLabel reports whether the label before p has a word of the description of s that its name lacks.
func (f *Finder) IsAtDescribedLabel(s doc.FieldSpec, p Location) bool {
	const minLetters = 4 // shorter words are mostly articles and prepositions
	name := wordSet(s.Name)
	words := slices.DeleteFunc(splitWords(s.Description), func(word string) bool { return name[word] || !value.HasLetters(word, minLetters) })
	return len(words) > 0 && f.labelScore(p, [][]string{words}) > 0
}

// IsAtOtherLabels reports whether text is printed only after labels with a colon that mean something other than field s.
// Such a label has words besides the name of s, and neither the labels nor the description of s have any of them.
func (f *Finder) IsAtOtherLabels(s doc.FieldSpec, text string) bool {
	name, own := wordSet(s.Name), wordSet(strings.Join(append([]string{s.Title, s.Description}, s.Labels...), " "))
	places := f.Find(s.Type, text)
	return len(places) > 0 && len(places) == count(places, func(p Location) bool {
		line := f.text.Rows[p.Row]
		k := slices.IndexFunc(line.Tokens, func(t layout.Token) bool { return t.Box[2] > p.Box[0] })
		if k > 1 && !strings.HasSuffix(line.Tokens[k-1].Text, ":") && len(value.FindCurrencies(line.Tokens[k-1].Text, value.Hints{})) > 0 {
			k--
		}
		if k <= 0 || !strings.HasSuffix(line.Tokens[k-1].Text, ":") {
			return false
		}
		label := slices.Clone(line.Tokens[line.CellOf(k-1).From:k])
		label = slices.DeleteFunc(label, func(t layout.Token) bool { return t.Squash == "" || name[t.Squash] })
		return len(label) > 0 && !slices.ContainsFunc(label, func(t layout.Token) bool { return own[t.Squash] })
	})
}

// CountPlaces returns how often the document prints a text of type t. A line that repeats on each page counts once.
func (f *Finder) CountPlaces(t doc.FieldType, text string) int {
	type place struct {
		line   string // without digits, such as the page number
		column int
	}
	firstPages, n := map[place]int{}, 0
	for _, p := range f.Find(t, text) {
		key := place{strings.Join(strings.FieldsFunc(f.text.Rows[p.Row].Text, value.IsDigit), ""), p.Box[0] / max(1, f.text.Heights[p.Page])}
		if page, isSeen := firstPages[key]; !isSeen || page == p.Page {
			firstPages[key], n = p.Page, n+1
		}
	}
	return n
}

// compareBool compares two booleans like cmp.Compare, with false before true.
func compareBool(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}

// labelWords returns the normalised words of each text that may label field s: its title, its name and its labels.
func labelWords(s doc.FieldSpec) [][]string {
	var out [][]string
	for _, c := range append([]string{s.Title, strings.ReplaceAll(s.Name, "_", " ")}, s.Labels...) {
		var words []string
		for _, w := range strings.Fields(c) {
			if w = value.Squash(w); w != "" {
				words = append(words, w)
			}
		}
		if len(words) > 0 {
			out = append(out, words)
		}
	}
	return out
}

// Parameters for matching a label above a value.
const (
	maxLabelLinesAbove = 2
	labelAboveWeight   = 0.9 // relative to a label on the same line
)

// labelScore rates, from 0 to 1, how well the text near the location p matches one of a field's labels. It looks
// at the words before p on its line, and at the words above p. The score is based on the fraction of a label's
// words that are present. Each element of labels is one label, split into normalised words.
func (f *Finder) labelScore(p Location, labels [][]string) float64 {
	rw := f.text.Rows[p.Row]
	before, above := map[string]bool{}, map[string]bool{}
	for i := len(rw.Tokens) - 1; i >= 0; i-- {
		t := rw.Tokens[i]
		if t.Box[2] > p.Box[0] {
			continue
		}
		before[t.Squash] = true
		if i > 0 && rw.Tokens[i-1].Cell != t.Cell && len(before) > 1 {
			break
		}
	}
	for i := p.Row - 1; i >= max(0, p.Row-maxLabelLinesAbove) && f.text.Rows[i].Page == p.Page && !followsLabel(rw, p); i-- {
		for _, t := range f.text.Rows[i].Tokens {
			if t.Box[0] < p.Box[2] && t.Box[2] > p.Box[0]-p.Box.H() {
				above[t.Squash] = true
			}
		}
	}
	best := 0.0
	for _, words := range labels {
		best = max(best, fractionPresent(words, before), labelAboveWeight*fractionPresent(words, above))
	}
	return best
}

// followsLabel reports whether a colon stands directly before p in its cell. The lines above then label other values.
func followsLabel(line *layout.Row, p Location) bool {
	k := slices.IndexFunc(line.Tokens, func(t layout.Token) bool { return t.Box[2] > p.Box[0] })
	return k > 0 && line.Tokens[k-1].Cell == line.Tokens[k].Cell && strings.HasSuffix(line.Tokens[k-1].Text, ":")
}

// fractionPresent returns the fraction of words that are in set.
func fractionPresent(words []string, set map[string]bool) float64 {
	n := 0
	for _, w := range words {
		if set[w] {
			n++
		}
	}
	return float64(n) / float64(len(words))
}
