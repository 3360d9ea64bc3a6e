package ocr

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

// A letter is two to four steps wide. The shares refer to the steps of all lines of text on a page.
const (
	minLineSteps  = 4    // certain steps from which a line counts towards a script
	minStraySteps = 18   // the same on an otherwise Latin page, where handwriting and ornaments resemble a few foreign letters
	minPurity     = 0.8  // of the certain steps of a line that must agree on the script
	minLines      = 3    // lines from which a script is not a logo or the name of a dish,
	minShare      = 0.12 // if they have this share of the page
	majorShare    = 0.3  // the share from which fewer lines suffice
	minorScript   = 4    // a script that is this many times rarer than another one is taken for the other one
)

// tally counts the lines and steps of a page that are certainly not Latin.
type tally struct{ lines, steps int }

func (t *tally) add(l *line) {
	if _, n := l.script(); n > 0 {
		t.lines, t.steps = t.lines+1, t.steps+n
	}
}

// script returns the script other than Latin in which l certainly has letters, and their number of steps, or 0 if there
// is none. On handwriting, dotted rules and noise, the script head is certain of several classes in turn.
func (l line) script() (best alphabet.Script, n int) {
	for _, s := range headClasses {
		if k := l.head.count(s, certain); k > n && s != arabicDigits && s != upsideDown {
			best, n = s, k
		}
	}
	if best.HasLookalikes() { // these share too many shapes to be told apart word by word
		n = l.head.count(alphabet.Greek, certain) + l.head.count(alphabet.Cyrillic, certain)
	}
	if n < minLineSteps || float64(n) < minPurity*float64(l.head.foreign(certain)+l.head.count(upsideDown, certain)) {
		return "", 0
	}
	return best, n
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
		script, n := lines[i].script()
		counts[script] += n
		foreign.add(&lines[i])
		if n > 0 || lines[i].isLegible() {
			all += len(lines[i].head)
		}
	}
	stray := !foreign.isSubstantial(all)
	if g, ok := unknownScript(lines); ok && stray {
		return []scriptGroup{g}
	}
	groups := slices.DeleteFunc(mainScripts(counts), func(g scriptGroup) bool {
		return stray && !slices.ContainsFunc(lines, func(l line) bool { return l.isStray() && l.hasScript(g.script) })
	})
	if len(groups) == 0 {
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
		if g := &groups[best]; stray && l.hasScript(g.script) || !stray && l.mayBeIn(g.script) {
			g.lines = append(g.lines, l)
		}
	}
	return slices.DeleteFunc(groups, func(g scriptGroup) bool { return len(g.lines) == 0 })
}

// unknownScript returns the lines that are not Latin, if they are a major part of the page. On a script that it was not
// trained on, the script head is certain of that much, but takes the letters for various scripts or for upside down.
func unknownScript(lines []line) (scriptGroup, bool) {
	g, foreign := scriptGroup{script: alphabet.Other}, 0
	for i := range lines {
		l := &lines[i]
		n := l.head.foreign(certain) + l.head.count(upsideDown, certain) - l.head.count(arabicDigits, certain)
		if n >= minLineSteps {
			g.lines, foreign = append(g.lines, l), foreign+n
		}
		if n >= minLineSteps || l.isLegible() {
			g.all += len(l.head)
		}
	}
	return g, len(g.lines) >= minLines && float64(foreign) >= majorShare*float64(g.all)
}

// mainScripts returns an empty group for each script that is frequent among counts, the most frequent first.
func mainScripts(counts map[alphabet.Script]int) []scriptGroup {
	scripts := slices.DeleteFunc(slices.Clone(headClasses), func(s alphabet.Script) bool { return counts[s] == 0 })
	slices.SortStableFunc(scripts, func(a, b alphabet.Script) int { return cmp.Compare(counts[b], counts[a]) })
	var groups []scriptGroup
	for _, s := range scripts {
		similar := s.HasLookalikes() && slices.ContainsFunc(groups, func(g scriptGroup) bool { return g.script.HasLookalikes() })
		if minorScript*counts[s] >= counts[scripts[0]] && !similar {
			groups = append(groups, scriptGroup{script: s})
		}
	}
	return groups
}

// isStray reports whether l is certainly not Latin, judging by the line alone.
func (l line) isStray() bool {
	script, n := l.script()
	return n >= minStraySteps || script.HasLookalikes() && l.hasForeignCapital()
}

// hasForeignCapital reports whether l has a Greek or Cyrillic capital that nothing else explains. The shapes of a logo
// resemble such capitals, but are illegible or tilted. The dotted or slashed zeros of a number resemble Θ and Φ.
func (l line) hasForeignCapital() bool {
	const maxTilt = math.Pi / 9
	if !l.isLegible() || math.Abs(math.Remainder(l.quad.angle, math.Pi)) > maxTilt {
		return false
	}
	for t, at := range l.head {
		x := (float64(t) + 0.5) * stepWidth
		if at.hasClearCapital() && !(strings.ContainsRune("ΘΦ", at.capital) && l.hasWord(func(w word) bool { return w.hasZeroAt(x) })) {
			return true
		}
	}
	return false
}

// hasZeroAt reports whether w has a zero at the pixel x of its strip, beside another digit or a decimal separator.
func (w word) hasZeroAt(x float64) bool {
	isNumeric := func(i int) bool {
		return i >= 0 && i < len(w.chars) && strings.ContainsRune("0123456789.,", w.chars[i].r)
	}
	for i, c := range w.chars {
		if c.r == '0' && c.p >= sure && math.Abs(c.x-x) <= 2*stepWidth && (isNumeric(i-1) || isNumeric(i+1)) {
			return true
		}
	}
	return false
}

// hasScript reports whether l has letters of a script that is certainly on its otherwise Latin page.
func (l line) hasScript(script alphabet.Script) bool {
	own, _ := l.script()
	return own == script || script.HasLookalikes() && (own.HasLookalikes() || slices.ContainsFunc(l.head, step.hasClearCapital))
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
	return l.hasWord(func(w word) bool {
		return w.conf < clearLatin || !coversInk(w) || script.CouldSpell(w.text) || signedAmount.MatchString(w.text)
	})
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
		splitJoinedNumbers(g.lines)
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
	g.restoreCurrencySigns()
	return g.checkExternal(), nil
}

// restoreCurrencySigns replaces the Latin letter that was read for the script's currency sign before an amount.
func (g scriptGroup) restoreCurrencySigns() {
	for _, l := range g.lines {
		for i, w := range l.words {
			if signedAmount.MatchString(w.text) {
				l.words[i].text = g.script.RestoreCurrencySign(w.text)
			}
		}
	}
}

// installedLanguages returns the configured languages in the script that the LineRecogniser can read.
func (e *Engine) installedLanguages(script alphabet.Script) []string {
	if e.cfg.External == nil || script.BuiltIn() {
		return nil
	}
	return slices.DeleteFunc(script.Select(e.cfg.Languages), func(code string) bool { return !e.cfg.External.Installed(code) })
}
