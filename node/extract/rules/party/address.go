package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// LetterheadAddresses returns the ranked address candidates formed from the lines of the letterhead.
func (r *Reader) LetterheadAddresses(spec doc.FieldSpec) []page.Scored {
	head := r.receiptHeader()
	var out []page.Scored
	for i := 0; i < len(head); i++ {
		if !isAddress(head[i]) {
			continue
		}
		lines, last := r.collectAddressLines(head, i)
		if len(lines) > 1 && slices.ContainsFunc(lines[1:], func(l Line) bool { return equalNormalised(l.Text, lines[0].Text) }) {
			lines = lines[1:] // the first line names the branch by its town, which follows
		}
		lines = slices.DeleteFunc(lines, func(l Line) bool { return trimAddress(l.Text) == "" })
		evidence := 0
		for _, l := range lines {
			evidence += addressScore(l.Text)
		}
		if c, ok := r.JoinLetterheadLines(spec, lines); ok {
			c.WordConf = lines[0].Row.ConfOf(lines[0].At) // as the built-in models were trained
			c.Score = page.AdjustForOCRConfidence(weight.HeadAddress+min(weight.AddressSignsMost, weight.AddressSign*float64(evidence))-weight.RowAbove*float64(i), c.Conf)
			out = append(out, c)
			i = last
		}
	}
	return r.page.BestPerValue(out)
}

// collectAddressLines returns the lines of one address in head, the lines of a letterhead. The address starts at
// head[from]. It ends with the postcode line and any state or country below that, or else at the first line that
// cannot be part of an address. last is the index in head at which collecting stopped.
func (r *Reader) collectAddressLines(head []Line, from int) (out []Line, last int) {
	afterPostcode := false
	for i := from; i < len(head); i++ {
		l := head[i]
		switch {
		case !l.mayBeName() && !isAddress(l), afterPostcode && (l.kind == companyLine || l.kind == plainLine && !continuesAddress(l.Text, head[i-1].Text)):
			return out, i
		case l.kind == companyLine: // the name comes after these lines: start again below it
			out = nil
			continue
		case i > from && r.gapLines(head[i-1], l) > blockGap:
			return out, i
		}
		out, last = append(out, l), i
		afterPostcode = afterPostcode || hasPostcode(l.Text) || i > from && endsInPostcode(head[i-1].Text)
		if endsInPostcode(l.Text) && lineAt(head, i+1).kind == plainLine {
			afterPostcode = false // the town is on the next line
		}
	}
	return out, last
}

// endsInPostcode reports whether s ends in at least five digits.
func endsInPostcode(s string) bool {
	s = strings.TrimRight(s, "., ")
	return len(s)-len(strings.TrimRightFunc(s, value.IsDigit)) >= len("12345")
}

// branchLine matches a branch number and its location: "1245-Desa Sri".
var branchLine = pattern.New(`^\d{3,4}\s?[-–]\s?\p{L}{3}[\p{L} ]*$`)

// continuesAddress reports whether the line s, which is below an address's postcode line, still belongs to the
// address. previous is the line above s. A line that names a state or a branch always belongs. If previous ends in
// a comma, so does a short line or a line that ends in a state.
func continuesAddress(s, previous string) bool {
	if beginsWithKeyword(s, "areas") || branchLine.MatchString(s) {
		return true
	}
	words := strings.Fields(s)
	return !value.HasDigit(s) && (strings.HasPrefix(s, "(") && strings.HasSuffix(s, ")") ||
		endsInComma(previous) && (len(words) <= 3 || beginsWithKeyword(strings.Join(words[len(words)-2:], " "), "areas")))
}

// trimAddress removes trailing contact details, such as a phone number, and a leading word for "branch" from an
// address line.
func trimAddress(s string) string {
	if word, rest, _ := strings.Cut(s, " "); locale.Is("branches", word) && value.HasDigit(rest) && Street.MatchString(rest) {
		s = rest
	}
	if at := contact.FindStringIndex(s); at != nil && at[0] > minPlaceLen {
		s = s[:at[0]]
	}
	return strings.Trim(s, "*|=_~;:-– ")
}

// JoinLines joins address lines with ", ", without doubling commas.
func JoinLines(lines []string) string {
	out := make([]string, len(lines))
	for i, l := range lines {
		if i < len(lines)-1 {
			l = strings.TrimRight(l, ", ")
		}
		out[i] = value.Tidy(l)
	}
	return strings.Join(out, ", ")
}
