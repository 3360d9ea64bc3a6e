package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// HeadAddress joins the lines of the address at the top of the page.
func (r *Reader) HeadAddress(spec doc.FieldSpec) []page.Scored {
	head := r.head()
	var out []page.Scored
	for i := 0; i < len(head); i++ {
		if !isAddress(head[i]) {
			continue
		}
		lines, last := r.gather(head, i)
		if len(lines) > 1 && slices.ContainsFunc(lines[1:], func(l Line) bool { return alike(l.Text, lines[0].Text) }) {
			lines = lines[1:] // the branch is named by its place, which follows
		}
		lines = slices.DeleteFunc(lines, func(l Line) bool { return trimAddress(l.Text) == "" })
		signs := 0
		for _, l := range lines {
			signs += addressScore(l.Text)
		}
		if c, ok := r.HeadRun(spec, lines); ok {
			c.WordConf = lines[0].Row.ConfOf(lines[0].At) // as the shipped models have learned it
			c.Score = page.AsRead(weight.HeadAddress+min(weight.AddressSignsMost, weight.AddressSign*float64(signs))-weight.RowAbove*float64(i), c.Conf)
			out = append(out, c)
			i = last
		}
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
		case !l.mayName() && !isAddress(l), coded && (l.kind == companyLine || l.kind == plainLine && !isTail(l.Text, head[i-1].Text)):
			return out, i
		case l.kind == companyLine: // the name stood under the first lines: begin again behind it
			out = nil
			continue
		case i > from && r.gapLines(head[i-1], l) > blockGap:
			return out, i
		}
		out, last = append(out, l), i
		coded = coded || hasPostcode(l.Text) || i > from && endsInCode(head[i-1].Text)
		if endsInCode(l.Text) && lineOf(head, i+1).kind == plainLine {
			coded = false // the place stands on the next line
		}
	}
	return out, last
}

// endsInCode says whether a line ends in as many digits as a postcode has.
func endsInCode(s string) bool {
	s = strings.TrimRight(s, "., ")
	return len(s)-len(strings.TrimRightFunc(s, value.IsDigit)) >= len("12345")
}

// branch is the number of a branch and where it is: "1245-Desa Sri".
var branch = pattern.New(`^\d{3,4}\s?[-–]\s?\p{L}{3}[\p{L} ]*$`)

// isTail says whether a line under the postcode still belongs to the address: a state, a
// branch, or the rest of a line that ended in a comma, which is short or ends in a state.
func isTail(s, before string) bool {
	if begins(s, "areas") || branch.MatchString(s) {
		return true
	}
	words := strings.Fields(s)
	return !value.HasDigit(s) && (strings.HasPrefix(s, "(") && strings.HasSuffix(s, ")") ||
		endsInComma(before) && (len(words) <= 3 || begins(strings.Join(words[len(words)-2:], " "), "areas")))
}

// trimAddress cuts what follows an address on its line, a telephone number, and the word for a branch before it.
func trimAddress(s string) string {
	if word, rest, _ := strings.Cut(s, " "); locale.Is("branches", word) && value.HasDigit(rest) && Street.MatchString(rest) {
		s = rest
	}
	if at := contact.FindStringIndex(s); at != nil && at[0] > leastPlace {
		s = s[:at[0]]
	}
	return strings.Trim(s, "*|=_~;:-– ")
}

// JoinLines joins lines with ", " and not with two commas.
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
