package office

import (
	"bytes"
	"cmp"
	"sort"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/raised"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// separating are the styles whose text is never part of a word without them.
const separating = doc.StyleRaised | doc.StyleStruck

// styledRange is the bytes [from, to) of a paragraph's text, and their style.
type styledRange struct {
	from, to int
	style    doc.TextStyle
}

// styleFrom returns the style of the byte at offset, and the offset at which that style ends.
func (b *Block) styleFrom(offset int) (style doc.TextStyle, end int) {
	i := sort.Search(len(b.styles), func(i int) bool { return b.styles[i].to > offset })
	switch {
	case i == len(b.styles):
		return 0, len(b.Text)
	case b.styles[i].from > offset:
		return 0, b.styles[i].from
	}
	return b.styles[i].style, b.styles[i].to
}

// styleAt returns the style and the length of the first word in the bytes [from, to) of the text, which contain no
// space. A word ends where raised or struck-out text begins or ends.
func (b *Block) styleAt(from, to int) (style doc.TextStyle, length int) {
	style, end := b.styleFrom(from)
	for end < to {
		next, nextEnd := b.styleFrom(end)
		if next&separating != style&separating {
			break
		}
		style, end = style&next, nextEnd
	}
	return style, min(end, to) - from
}

// currentText returns the bytes [from, to) of the text without struck-out text.
func (b *Block) currentText(from, to int) string {
	if len(b.styles) == 0 {
		return StripInvisible(b.Text[from:to])
	}
	var out strings.Builder
	for omitted := false; from < to; {
		style, end := b.styleFrom(from)
		text := b.Text[from:min(end, to)]
		if from = end; style&doc.StyleStruck != 0 {
			omitted = true
			continue
		}
		if omitted {
			if text = strings.TrimLeft(text, " "); out.Len() > 0 && !unicode.IsSpace(lastRune(out.String())) {
				out.WriteByte(' ')
			}
		}
		out.WriteString(text)
		omitted = false
	}
	return out.String()
}

func lastRune(s string) rune {
	r, _ := utf8.DecodeLastRuneInString(s)
	return r
}

// styledText collects the text of a paragraph with its styles.
type styledText struct {
	text   []byte
	styles []styledRange
	hidden []byte // the invisible text that was left out
	hasGap bool   // invisible text takes up space before the next text

	endsNumber bool // see separateDigits
}

// separateDigits keeps a digit that is written next from joining the preceding digit.
func (t *styledText) separateDigits() {
	last, _ := utf8.DecodeLastRune(t.text)
	t.endsNumber = unicode.IsDigit(last)
}

// write appends text in the given style.
func (t *styledText) write(text string, style doc.TextStyle) {
	if text = StripInvisible(text); text == "" {
		return
	}
	first, _ := utf8.DecodeRuneInString(text)
	t.hasGap, t.endsNumber = t.hasGap || t.endsNumber && unicode.IsDigit(first), false
	if t.hasGap && len(t.text) > 0 && t.text[len(t.text)-1] > ' ' && text[0] > ' ' {
		t.text = append(t.text, ' ')
	}
	if t.hasGap = false; len(t.hidden) > 0 {
		t.hidden = append(t.hidden, ' ')
	}
	from, last := len(t.text), len(t.styles)-1
	t.text = append(t.text, text...)
	switch {
	case style == 0:
	case last >= 0 && t.styles[last].to == from && t.styles[last].style == style:
		t.styles[last].to = len(t.text)
	default:
		t.styles = append(t.styles, styledRange{from, len(t.text), style})
	}
}

// trimSpaces removes the spaces at the end of the text.
func (t *styledText) trimSpaces() {
	t.text = bytes.TrimRight(t.text, " ")
	for last := len(t.styles) - 1; last >= 0 && t.styles[last].to > len(t.text); last-- {
		if t.styles[last].to = len(t.text); t.styles[last].from >= len(t.text) {
			t.styles = t.styles[:last]
		}
	}
}

// writeNoteMark appends the mark that refers to a footnote or endnote.
func (t *styledText) writeNoteMark(mark string, style doc.TextStyle) {
	t.write(raised.FormatMark(mark), style|doc.StyleRaised)
}

// paragraph returns b with the collected text, in which raised text is resolved by raised.Resolve.
func (t *styledText) paragraph(b Block) Block {
	t.resolveDoubtful()
	var out styledText
	text, at := string(t.text), 0
	for _, r := range t.styles {
		out.write(text[at:r.from], 0)
		part, style := text[r.from:r.to], r.style
		if core := strings.TrimSpace(part); style&doc.StyleRaised != 0 && core != "" {
			from := r.from + strings.Index(part, core)
			to := from + len(core)
			out.write(text[r.from:from], 0)
			before := text[max(0, from-raised.Context):from]
			if raised.IsSpacedCents(before, core) { // a space in the source does not separate cents from a price
				before = strings.TrimRight(before, " ")
				out.trimSpaces()
			}
			resolved, isMark := raised.Resolve(before, core, text[to:min(len(text), to+raised.Context)])
			if !isMark {
				style &^= doc.StyleRaised
			}
			isBareCents := strings.Trim(resolved, ".,") == core && resolved != core && strings.TrimSpace(text[to:]) == ""
			if isBareCents && core[0] != '0' && style&doc.StyleStruck == 0 && numberWithoutCents.MatchString(before) {
				b.withMark = text[:from] + raised.FormatMark(core)
			}
			out.write(resolved, style)
			part, style = text[to:r.to], 0
		}
		out.write(part, style)
		at = r.to
	}
	out.write(text[at:], 0)
	b.Text, b.styles = string(out.text), out.styles
	return b
}

// setStyle returns styles with style added if on is true, and removed otherwise.
func setStyle(styles, style doc.TextStyle, on bool) doc.TextStyle {
	if on {
		return styles | style
	}
	return styles &^ style
}

// textFormat is the character formatting that a style sets. Properties that it does not mention are inherited.
type textFormat struct {
	style, mentioned       doc.TextStyle
	hidden, mentionsHidden bool
	size                   float64       // in points
	ink, ground            colour.Colour // of the text and of its background
	font                   string        // see mapSymbols
}

// set turns style on or off.
func (f *textFormat) set(style doc.TextStyle, on bool) {
	f.style, f.mentioned = setStyle(f.style, style, on), f.mentioned|style
}

// with returns f overridden by the properties that other mentions.
func (f textFormat) with(other textFormat) textFormat {
	f.style, f.mentioned = f.style&^other.mentioned|other.style, f.mentioned|other.mentioned
	f.size, f.ink, f.ground = cmp.Or(other.size, f.size), cmp.Or(other.ink, f.ink), cmp.Or(other.ground, f.ground)
	f.font = cmp.Or(other.font, f.font)
	if other.mentionsHidden {
		f.hidden, f.mentionsHidden = other.hidden, true
	}
	return f
}
