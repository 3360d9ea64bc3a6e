package statement

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

var (
	// numberForm matches the text after a label: perhaps a remark, and a number whose digits may be masked.
	numberForm = pattern.New(`^\s*(?:\(\pL+\))?[\s:#.]*((?:[\dXx*•]+[ -])*[\dXx*•]*\d{3})(?:\s|$)`)
	nameForm   = pattern.New(`^\p{Lu}[\pL.'’-]*(?: (?:\p{Lu}[\pL.'’-]*|&)){1,5}$`)
	// streetForm matches a line that begins with a house number, or has one before a comma.
	streetForm = pattern.New(`^\d{1,5}\pL?,? \pL[^:]+$|^\pL[^:]* \d{1,4}\pL?,[^:]*$`)
)

// withAccount returns fs with the number and the holder of the account where the general rules found none, only a part
// of a masked number, or a heading or a closing note for the addressee. The added values are unverified.
func (s *Statement) withAccount(schema Schema, fs []doc.Field) []doc.Field {
	number := s.findNumber()
	fs = slices.DeleteFunc(fs, func(f doc.Field) bool {
		if f.Name == schema.number.Name && f.Method == "label" && number.row != nil {
			whole := textOf([]place{number})
			return strings.ContainsAny(whole, "Xx*•") && whole != f.Raw && strings.HasSuffix(whole, f.Raw)
		}
		return f.Name == schema.holder.Name && f.Method == "layout" && (isHeading(f.Value) || !s.isAboveTransactions(f.Raw))
	})
	specs := []doc.FieldSpec{schema.number, schema.holder}
	for i, at := range []place{number, s.findHolder()} {
		if at.row == nil || specs[i].Name == "" || slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Name == specs[i].Name }) {
			continue
		}
		if v, ok := value.Canonical(specs[i].Type, textOf([]place{at}), value.Hints{}); ok {
			f := s.field(specs[i], v, at)
			accept.Record(&f, accept.Inferred)
			fs = append(fs, s.transform.MapToOriginal([]doc.Field{f})...)
		}
	}
	return fs
}

// isAboveTransactions reports whether the first word of text is printed above the transactions.
func (s *Statement) isAboveTransactions(text string) bool {
	word, _, _ := strings.Cut(text, " ")
	return slices.ContainsFunc(s.headRows(), func(row *layout.Row) bool { return strings.Contains(row.Text, word) })
}

// findNumber returns the first number above the transactions that follows a word for an account or a card.
func (s *Statement) findNumber() place {
	const minLength = 6
	for _, row := range s.headRows() {
		for _, c := range row.Cells {
			r, n := matchPhrase(row.Tokens[c.From:c.To], roleAccount, roleAccountWord)
			if r == "" || c.From+n == len(row.Tokens) {
				continue
			}
			start := row.Starts[c.From+n]
			m := numberForm.FindStringSubmatchIndex(row.Text[start:])
			if m == nil || m[3]-m[2] < minLength || !value.LooksLikeIdentifier(strings.Trim(row.Text[start+m[2]:start+m[3]], "Xx*• -")) {
				continue
			}
			if at := row.SpanAt(start+m[2], start+m[3]); at.Within(row.CellOf(at.From)) {
				return place{row, at}
			}
		}
	}
	return place{}
}

// findHolder returns the addressee: the first name with a salutation, or else the only name above a street. The first
// rows and the lines below a bank's name belong to the bank.
func (s *Statement) findHolder() place {
	const bankRows = 2
	var found []place
	for _, row := range s.headRows() {
		for _, c := range row.Cells {
			text := row.TextOf(c)
			switch {
			case !nameForm.MatchString(text) || isHeading(text):
			case locale.Is("salutations", row.Tokens[c.From].Text) && !strings.HasSuffix(text, "&"):
				return place{row, c}
			case row.Index >= bankRows && s.isAboveStreet(place{row, c}) && !containsAny(value.Squash(s.text.TextAbove(row, c)), bankWords()):
				found = append(found, place{row, c})
			}
		}
	}
	if len(found) != 1 {
		return place{}
	}
	return found[0]
}

// isAboveStreet reports whether the next line that begins at the left edge of name is a street.
func (s *Statement) isAboveStreet(name place) bool {
	box := name.row.BoxOf(name.span)
	for _, row := range s.text.Below(name.row, 2) {
		for _, c := range row.Cells {
			if below, text := row.BoxOf(c), row.TextOf(c); value.Abs(below[0]-box[0]) <= box.H() {
				return below[1]-box[3] <= box.H() && streetForm.MatchString(text) && len(value.FindDates(text, value.Hints{})) == 0
			}
		}
	}
	return false
}

// isHeading reports whether text has a word of a heading or of a bank's name.
func isHeading(text string) bool {
	return slices.ContainsFunc(strings.Fields(text), func(w string) bool { return roleOf(value.Squash(w), roleHeading, roleBank) != "" })
}
