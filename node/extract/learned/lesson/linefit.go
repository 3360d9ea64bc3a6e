package lesson

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/party"
)

// lineFit says how well the lines of a name or address are those that a vendor's confirmed
// ones were made of, whatever they say: the branch below the address of a chain is another one
// each time and part of it.
type lineFit struct {
	known bool    // of this candidate and of a confirmed value
	ends  float64 // how usual the lines are that it stands between, 0..1 of the most usual ones
	whole float64 // the same, with how many lines it has
}

// fitOf gives the fit of a candidate to what was noted of its field.
func (r *Reader) fitOf(c *page.Scored, notes map[string]int) lineFit {
	marks := r.runMarks(c)
	if notes[runKnown] == 0 || marks == nil {
		return lineFit{}
	}
	share := func(mark string) float64 {
		return float64(timesNoted(notes, mark)) / float64(mostNoted(notes, mark))
	}
	ends := min(share(marks[1]), share(marks[2]))
	if marks[4] == placeFirst { // the line between the name and the number is new: nobody said that it belongs to the address
		ends = min(ends, float64(notes[placeFirst])/float64(notes[runKnown]))
	}
	return lineFit{true, ends, ends * (1 + share(marks[3])) / 2}
}

// runKnown is counted for each document of which the lines of a field are known.
const runKnown = "documents"

// How an address begins: with its number, or with the name of a place above the line with that.
const (
	numberFirst = "number first"
	placeFirst  = "place first"
)

// runMarks says of which lines of the head a name or address is made: the beginning of
// the line before and of the one behind it, without digits, how many lines, and how it begins.
// Nil for anything else.
func (r *Reader) runMarks(c *page.Scored) []string {
	if !isLetterheadType(c.Type) || c.Page > 0 {
		return nil
	}
	ls := r.Choices.Party.LetterheadLines()
	from, to, ok := party.LinesOf(ls, c)
	if !ok {
		return nil
	}
	after := beginning(ls, to, 1)
	if to > from && beginsAlike(beginning(ls, to-1, 1), after) {
		after = "alike" // of lines that begin alike the first one ends a run, not one between them
	}
	first := numberFirst
	if c.Type == doc.Address && to > from && !ls[from].Number && ls[from+1].Number && !ls[from+1].Postcode {
		first = placeFirst
	}
	return []string{runKnown, "before " + beginning(ls, from, -1), "after " + after, "lines " + string(rune('0'+min(to-from+1, 9))), first}
}

// leastLine is of how many letters and digits a line is that is more than a speck.
const leastLine = 3

// beginning gives the first letters of the line next to line i of the head, going by step.
func beginning(ls []party.Line, i, step int) string {
	for i += step; i >= 0 && i < len(ls); i += step {
		text := strings.ToLower(value.Fold(ls[i].Text))
		if d, l := value.Counts(text); d+l < leastLine {
			continue
		}
		letters := strings.Map(func(c rune) rune {
			if c >= 'a' && c <= 'z' {
				return c
			}
			return -1
		}, text)
		return letters[:min(len(letters), 8)]
	}
	return "edge"
}

// timesNoted says how often a mark was noted, its words as OCR may have read them.
func timesNoted(notes map[string]int, mark string) int {
	what, words, _ := strings.Cut(mark, " ")
	n := 0
	for k, times := range notes {
		if w, of, _ := strings.Cut(k, " "); w == what && beginsAlike(of, words) {
			n += times
		}
	}
	return n
}

// beginsAlike says whether the beginning of a line may be another one misread.
func beginsAlike(a, b string) bool {
	return a == b || value.Distance(a, b, len(b)/misreadIn) <= len(b)/misreadIn
}

// mostNoted says how often the most usual mark of the kind of this one was noted, 1 at least.
func mostNoted(notes map[string]int, mark string) int {
	what, _, _ := strings.Cut(mark, " ")
	n := 1
	for k := range notes {
		if strings.HasPrefix(k, what+" ") {
			n = max(n, timesNoted(notes, k))
		}
	}
	return n
}

// misreadIn is of how many letters of a line's beginning one may be misread.
const misreadIn = 4
