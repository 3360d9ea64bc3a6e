package party

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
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
		var parts, values []string
		var c page.Scored
		conf := 1.0
		strength := 0
		for k, l := range lines {
			text := trimAddress(l.Text)
			if text == "" {
				continue
			}
			v := r.page.LineValue(doc.Address, l.Row, l.At, text, 0)
			if k == 0 {
				c = v
			}
			parts, values = append(parts, text), append(values, v.Value)
			c.Box = c.Box.Union(v.Box)
			conf = min(conf, v.Conf)
			strength += addressScore(l.Text)
		}
		c.Raw = strings.Join(parts, "\n")
		c.Conf = conf
		c.Value, c.Lines = JoinLines(values), values
		c.Score = page.Clamp((0.45 + min(0.3, 0.05*float64(strength)) - 0.02*float64(i)) * (0.7 + 0.3*conf))
		out = append(out, c)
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
		case coded && l.kind != addressLine && !stateTail.MatchString(l.Text) && !r.tail(l, head[i-1]):
			return out, i
		case coded && l.kind == companyLine:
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
		if coded = coded || hasPostcode(l.Text); i > from && bareCode.MatchString(head[i-1].Text) {
			coded = true
		}
		if coded && bareCode.MatchString(l.Text) && i+1 < len(head) && head[i+1].kind == plainLine {
			coded = false // the place stands on the next line
		}
	}
	return out, last
}

// branch is the number of a branch and where it is: "1245-Desa Sri".
var branch = regexp.MustCompile(`^\d{3,4}\s?[-–]\s?\p{L}{3}[\p{L} ]*$`)

// tail says whether a line under the postcode still belongs to the address: a
// branch, or the rest of a line that ended in a comma, which is short or ends in a state.
func (r *Reader) tail(l, before Line) bool {
	text := strings.TrimSpace(l.Text)
	if d, _ := value.Counts(text); d > 0 {
		return branch.MatchString(text)
	}
	words := strings.Fields(text)
	return strings.HasPrefix(text, "(") && strings.HasSuffix(text, ")") ||
		strings.HasSuffix(strings.TrimSpace(before.Text), ",") && (len(words) <= 3 || stateTail.MatchString(strings.Join(words[len(words)-2:], " ")))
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
