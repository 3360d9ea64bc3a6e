package ocr

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/ocr/alphabet"
)

// A letter is two to four steps wide. The shares refer to the steps of all lines of text on a page.
const (
	minLineSteps  = 4    // certain steps from which a line counts towards a script
	minStraySteps = 8    // the same for a line on an otherwise Latin page
	minLines      = 3    // lines from which a script is not a logo or the name of a dish,
	minShare      = 0.08 // if they have this share of the page
	majorShare    = 0.3  // the share from which fewer lines suffice
	minorScript   = 4    // a script that is this many times rarer than another one is taken for the other one
)

// tally counts the lines and steps of a page that are certainly not Latin.
type tally struct{ lines, steps int }

func (t *tally) add(l *line) {
	if n := l.head.foreign(certain); n >= minLineSteps {
		t.lines, t.steps = t.lines+1, t.steps+n
	}
}

// isSubstantial reports whether the counted lines are more than stray words on a page with the given number of steps.
func (t tally) isSubstantial(all int) bool {
	share := float64(t.steps) / float64(max(1, all))
	return t.lines >= minLines && share >= minShare || t.steps >= minStraySteps && share >= majorShare
}

// scriptGroup holds the lines of a page that are in one script.
type scriptGroup struct {
	script alphabet.Script
	lines  []*line
	stray  bool // the page is otherwise Latin
	all    int  // the steps of all lines of text on the page
}

// readScripts reads the lines that are not Latin again, and removes the words that cannot be read. It returns a warning
// for each script with such words.
func (p *page) readScripts(ctx context.Context, lines []line) ([]doc.Warning, error) {
	var warnings []doc.Warning
	for _, g := range groupByScript(lines) {
		found, err := p.readGroup(ctx, g)
		if err != nil {
			return nil, err
		}
		warnings = append(warnings, found...)
	}
	return warnings, nil
}

// groupByScript returns the lines that may have other letters than Latin ones, grouped by script.
func groupByScript(lines []line) []scriptGroup {
	var foreign tally
	all, counts := 0, map[alphabet.Script]int{}
	for i := range lines {
		l, before := &lines[i], foreign
		if foreign.add(l); foreign != before {
			for _, s := range headClasses {
				counts[s] += l.head.count(s, certain)
			}
		}
		if foreign != before || l.isLegible() {
			all += len(l.head)
		}
	}
	groups := mainScripts(counts)
	if len(groups) == 0 {
		return nil
	}
	stray := !foreign.isSubstantial(all)
	if stray && !slices.ContainsFunc(lines, line.isStray) {
		return nil
	}
	for i := range lines {
		l, best := &lines[i], 0
		for k := range groups {
			groups[k].stray, groups[k].all = stray, all
			if l.head.count(groups[k].script, likely) > l.head.count(groups[best].script, likely) {
				best = k
			}
		}
		if g := &groups[best]; stray && l.hasScript() || !stray && l.mayBeIn(g.script) {
			g.lines = append(g.lines, l)
		}
	}
	return slices.DeleteFunc(groups, func(g scriptGroup) bool { return len(g.lines) == 0 })
}

// mainScripts returns an empty group for each script that is frequent among counts, the most frequent first.
func mainScripts(counts map[alphabet.Script]int) []scriptGroup {
	counts[alphabet.Arabic] += counts[arabicDigits]
	scripts := slices.DeleteFunc(slices.Clone(headClasses), func(s alphabet.Script) bool { return counts[s] == 0 || s == arabicDigits || s == upsideDown })
	slices.SortStableFunc(scripts, func(a, b alphabet.Script) int { return cmp.Compare(counts[b], counts[a]) })
	var groups []scriptGroup
	for _, s := range scripts {
		// Greek and Cyrillic share too many shapes to be told apart line by line.
		similar := s.HasLookalikes() && slices.ContainsFunc(groups, func(g scriptGroup) bool { return g.script.HasLookalikes() })
		if minorScript*counts[s] >= counts[scripts[0]] && !similar {
			groups = append(groups, scriptGroup{script: s})
		}
	}
	return groups
}

// isStray reports whether l is certainly not Latin, judging by the line alone. A word that the Latin output layer reads
// completely and with certainty does not count.
func (l line) isStray() bool {
	n := l.head.foreign(certain)
	for _, w := range l.words {
		if w.conf >= certainWord && coversInk(w) {
			n -= l.head.between(w.x0, w.x1).foreign(certain)
		}
	}
	return n >= minStraySteps || n >= minLineSteps && slices.ContainsFunc(l.head, step.hasClearCapital)
}

// hasScript reports whether l has letters of another script, on a Latin page on which some line certainly has.
func (l *line) hasScript() bool {
	return l.head.foreign(certain) >= minLineSteps || slices.ContainsFunc(l.head, step.hasClearCapital)
}

func (s step) hasClearCapital() bool { return s.capitalP >= certain && s.foreign >= likely }

// mayBeIn reports whether l may have letters of a script that is frequent on its page.
func (l *line) mayBeIn(script alphabet.Script) bool {
	switch {
	case l.hasWord(func(w word) bool { return strings.Contains(w.text, "<<") }): // a machine-readable zone
		return false
	case script == alphabet.Han || l.head.foreign(likely) > 0:
		return true
	case script == alphabet.Vietnamese && l.hasWord(word.hasLetter):
		return true
	}
	return l.hasWord(func(w word) bool { return w.conf < clearLatin || !coversInk(w) || script.CouldSpell(w.text) })
}

func (l *line) hasWord(match func(word) bool) bool { return slices.ContainsFunc(l.words, match) }

func (w word) hasLetter() bool { return strings.ContainsFunc(w.text, unicode.IsLetter) }

// readGroup reads the lines of g in their script, and returns a warning if words remain unread.
func (p *page) readGroup(ctx context.Context, g scriptGroup) ([]doc.Warning, error) {
	if g.script == alphabet.Han && p.e.cfg.Han != nil {
		for _, l := range g.lines {
			if err := p.readHan(ctx, l); err != nil {
				return nil, err
			}
		}
		return nil, nil
	}
	defer g.applyIdentifiers(g.readIdentifiers()) // reads the Latin words now, and corrects the final words
	languages := p.e.installedLanguages(g.script)
	if len(languages) == 0 {
		g.withhold()
		return g.warning(!g.stray, p.e.remedy(g.script)), nil
	}
	switch err := p.readExternally(ctx, g.script, languages, g.lines); {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case err != nil:
		g.withhold()
		return []doc.Warning{doc.NewWarning(doc.WarnRecogniserFailed, err.Error())}, nil
	}
	return g.checkExternal(), nil
}

// installedLanguages returns the configured languages in the script that the LineRecogniser can read.
func (e *Engine) installedLanguages(script alphabet.Script) []string {
	if e.cfg.External == nil || script.BuiltIn() {
		return nil
	}
	return slices.DeleteFunc(script.Select(e.cfg.Languages), func(code string) bool { return !e.cfg.External.Installed(code) })
}
