package party

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

var (
	// notName are lines over an address that name nobody: labels, numbers, and how one is greeted.
	notName = locale.NewPattern(`(?i)\((?:{trade numbers}|0088)\)|:\s*$|^\W*{no names}|^(?:{address heads}\.?|{registered offices}|(?:{kinds of addresses-}\s?)?{-addresses})$` +
		`|^(?:{buyers}\s)?{buyers-}\W*(?:#|{-numbers}|{-codes})(?:\W|$)`)
	// careOf begins a line between a name and its street that says who or what is meant there.
	careOf = locale.NewPattern(`(?i)^(?:{attention}|{owners}[.:]|{post boxes}\W*(?:\pL?\d|$)|(?:[\pL&]+ ){0,3}{departments})`)
	// capital is a line that has the legal form and the capital of a company under its name.
	capital = locale.NewPattern(`(?i)^(?:\S+\s){0,3}{capital}`)
)

// besideName says whether a label is that of a line between a name and its street: who is meant there, a number for the
// tax or of a register.
func besideName(label string) bool {
	return locale.Has("contact persons", label) || locale.Is("tax numbers", label) || locale.Is("company numbers", label)
}

// pickName takes the name from the lines above a place, nearest first: the line that names
// somebody, and those above it that begin the name or below it that end it.
func pickName(above []layout.Piece) layout.Piece {
	at, name := nameLine(above)
	if at < 0 {
		return name
	}
	for k := at - 1; k > 0 && !careOf.MatchString(above[k].Text) && goesOn(name.Text, above[k].Text); k-- {
		name.Text += " " + above[k].Text
	}
	for k := at + 1; k < len(above) && names(above[k]) && goesOn(above[k].Text, name.Text); k++ {
		name = layout.Piece{Row: above[k].Row, At: above[k].At, Text: above[k].Text + " " + name.Text}
	}
	return name
}

// nameLine gives the topmost line of the block that is a name, or the one with a legal form, and
// which it is; -1 where the name is whole, or the line just over the place has to do.
func nameLine(above []layout.Piece) (int, layout.Piece) {
	at, best := -1, layout.Piece{}
	for i := 1; i < len(above); i++ {
		a := above[i]
		headsStreet := i == 1 && len(above) > 2 && locale.Is("addresses", a.Text) && gapAbove(a, above[2]) < a.Row.Box.H()*3/2
		if headsStreet || besideName(labelLeft(a)) || careOf.MatchString(a.Text) || capital.MatchString(a.Text) {
			continue
		}
		if !names(a) {
			break
		}
		if strings.Contains(labelLeft(a), "name") && at >= 0 && labelLeft(best) == "" {
			a.Text += " " + best.Text // the name takes two lines
			return -1, a
		}
		if strings.Contains(labelLeft(a), "name") && i+1 < len(above) && labelLeft(above[i+1]) == "" && gapAbove(a, above[i+1]) < a.Row.Box.H()/2 {
			a.Text = above[i+1].Text + " " + a.Text // the label stands at the middle of two lines
			return -1, a
		}
		if _, l := value.Counts(a.Text); l > 2 && at >= 0 && len(value.Squash(a.Text)) < len(value.Squash(best.Text)) && strings.Contains(value.Squash(best.Text), value.Squash(a.Text)) {
			break // a logo over the name
		}
		at, best = i, a
		if value.LegalForm.MatchString(a.Text) {
			return at, best
		}
		if i+1 < len(above) && gapAbove(a, above[i+1]) > a.Row.Box.H()*3/2 {
			break
		}
	}
	if at < 0 && len(above) > 0 && !looksStreet(above[0].Text) {
		best = above[0]
	}
	return at, best
}

// names says whether a line over an address may name somebody.
func names(a layout.Piece) bool {
	if _, _, _, ok := parseOneLine(a.Text); ok {
		return false
	}
	if _, ok := parsePlace(a.Text); ok {
		return false
	}
	reaches := contact.MatchString(a.Text) && strings.ContainsAny(a.Text, "@:.0123456789") && !value.LegalForm.MatchString(a.Text)
	d, l := value.Counts(a.Text)
	return l >= 2 && d <= l && (d < 4 || len(value.FindDates(a.Text, value.Hints{})) == 0) && !notName.MatchString(a.Text) && !locale.Begins("ways", a.Text) && !reaches && !isRoleLabel(a.Text)
}

// isJoint says whether a word is a mark between two parts of a name.
func isJoint(word string) bool { return word == "&" || word == "+" || word == "-" || word == "–" }

func isLink(word string) bool {
	return locale.Exactly("conjunctions", word) || locale.Exactly("name links", word)
}

func endsInLink(s string) bool {
	last := s[strings.LastIndexAny(s, " \t")+1:]
	return isJoint(last) || isLink(last)
}

func beginsWithLink(s string) bool {
	words := strings.Fields(s)
	return len(words) > 1 && (words[0] == "&" || words[0] == "+" || isLink(words[0]))
}

// goesOn says whether a name that fills one line goes on in the next: a joint stands between them,
// or one of them has nothing that is a name by itself.
func goesOn(above, below string) bool {
	if strings.ToUpper(above) == above && strings.ToUpper(below) == below { // else a capital begins a name: "De Vries"
		above, below = strings.ToLower(above), strings.ToLower(below)
	}
	return endsInLink(above) || beginsWithLink(below) || unclosed(above) ||
		onlyKind(above) || value.LegalForm.MatchString(below) && onlyKind(below)
}

// companyKinds are words that say in a name what a company is or does.
var companyKinds = sync.OnceValue(func() map[string]bool { return value.WordSet(strings.Join(locale.Words("company words"), " ")) })

// onlyKind says whether nothing but a legal form and such words are in a line.
func onlyKind(s string) bool {
	words := strings.FieldsFunc(strings.ToLower(value.LegalForm.ReplaceAllString(s, " ")), func(r rune) bool { return !value.IsAlnum(r) })
	return !slices.ContainsFunc(words, func(w string) bool { return !companyKinds()[value.Squash(w)] })
}
