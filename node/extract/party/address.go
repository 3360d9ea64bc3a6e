package party

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// HeadAddress joins the lines of the address at the top of the page.
func (r *Reader) HeadAddress(spec doc.FieldSpec) []page.Scored {
	head := r.head()
	var out []page.Scored
	for i := 0; i < len(head); i++ {
		if head[i].kind != addressLine {
			continue
		}
		lines, last := r.gather(head, i)
		if len(lines) == 0 {
			continue
		}
		if slices.ContainsFunc(lines[1:], func(l Line) bool { return value.Squash(l.Text) == value.Squash(lines[0].Text) }) {
			lines = lines[1:] // the branch is named by its place, which follows
		}
		strength := 0
		lines = slices.DeleteFunc(lines, func(l Line) bool { return trimAddress(l.Text) == "" })
		for _, l := range lines {
			strength += addressScore(l.Text)
		}
		if c, ok := r.HeadRun(doc.FieldSpec{Type: doc.Address}, lines); ok {
			c.WordConf = lines[0].Row.ConfOf(lines[0].At) // as the shipped models have learned it
			c.Score = page.Clamp((weight.HeadAddress + min(weight.AddressSignsMost, weight.AddressSign*float64(strength)) - weight.RowAbove*float64(i)) * (0.7 + 0.3*c.Conf))
			out = append(out, c)
		}
		i = last
	}
	return r.page.BestOfEach(out)
}

// gather takes the lines of the address that begins at head[from]: up to the
// line with the postcode and a state or country under it, else to the first line
// that is something else.
func (r *Reader) gather(head []Line, from int) (out []Line, last int) {
	coded := false
	for i := from; i < len(head); i++ {
		l := head[i]
		switch {
		case l.kind == contactLine || l.kind == headingLine || l.kind == noiseLine || l.kind == stopLine:
			return out, i
		case coded && l.kind != addressLine && !locale.Begins("areas", l.Text) && !isTail(l, head[i-1]), coded && l.kind == companyLine:
			return out, i
		case l.kind == companyLine: // the name stood under the first lines: begin again behind it
			out = nil
			continue
		}
		if i > from && l.Row.Box[1]-head[i-1].Row.Box[3] > 3*r.page.Layout.Heights[0] {
			return out, i
		}
		out = append(out, l)
		last = i
		coded = coded || hasPostcode(l.Text) || i > from && bareCode.MatchString(head[i-1].Text)
		if coded && bareCode.MatchString(l.Text) && i+1 < len(head) && head[i+1].kind == plainLine {
			coded = false // the place stands on the next line
		}
	}
	return out, last
}

// branch is the number of a branch and where it is: "1245-Desa Sri".
var branch = regexp.MustCompile(`^\d{3,4}\s?[-–]\s?\p{L}{3}[\p{L} ]*$`)

// isTail says whether a line under the postcode still belongs to the address: a
// branch, or the rest of a line that ended in a comma, which is short or ends in a state.
func isTail(l, before Line) bool {
	text := strings.TrimSpace(l.Text)
	if value.HasDigit(text) {
		return branch.MatchString(text)
	}
	words := strings.Fields(text)
	return strings.HasPrefix(text, "(") && strings.HasSuffix(text, ")") ||
		strings.HasSuffix(strings.TrimSpace(before.Text), ",") && (len(words) <= 3 || locale.Begins("areas", strings.Join(words[len(words)-2:], " ")))
}

// branchWord stands before the address of a branch.
var branchWord = locale.NewPattern(`(?i)^{branches}\W+`)

// trimAddress cuts what follows an address on its line, a telephone number, and the word for a branch before it.
func trimAddress(s string) string {
	if rest := branchWord.ReplaceAllString(s, ""); startsWithStreet(rest) || value.HasDigit(rest) && Street.MatchString(rest) {
		s = rest
	}
	if loc := contact.FindStringIndex(s); loc != nil && loc[0] > 8 {
		s = s[:loc[0]]
	}
	return strings.Trim(strings.TrimSpace(s), "*|=_~;:-– ")
}

// JoinLines joins lines with ", " and not with two commas.
func JoinLines(lines []string) string {
	var b strings.Builder
	for i, l := range lines {
		if i > 0 {
			b.WriteString(", ")
		}
		if i < len(lines)-1 {
			l = strings.TrimRight(l, ", ")
		}
		b.WriteString(value.Tidy(l))
	}
	return b.String()
}
