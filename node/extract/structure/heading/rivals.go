package heading

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file tells large text that may be a title in unknown words from logos, names and the headings of tables.

// rivals reports whether l, which names no kind, is more likely the main heading than the title.
func (p *Page) rivals(l *Line) bool {
	switch t := p.Title; {
	case l.Kind != Unknown:
		return false
	case l.Size >= muchLarger && countWords(l.Text) <= maxUnknownWords && warns(l.Text):
		return true
	case t != nil && l.inBody && !t.inBody, p.isInTable(l), p.headsAddress(l):
		return false
	case t == nil:
		return !p.isLogo(l)
	case p.isScan && t.IsProminent() && unicode.IsLower([]rune(l.Text)[0]):
		return false // a slogan, or the rest of a word that OCR has cut
	case float64(l.Box[1]-t.Box[1]) > maxDropShare*float64(p.height) && (p.isScan || !t.IsProminent()):
		return false // too far below the title: on a scan, a signature or a note by hand
	case !t.IsProminent():
		return !p.isLogo(l)
	case p.isSubtitle(l), l.Size >= sameSizeMin*t.Size && l.Row.Index < t.Row.Index && p.introducesOwnNumber(l):
		return true
	case p.isScan && float64(l.Box[3]) < logoShare*float64(p.height) && t.Row.Index-l.Row.Index > minRowsToLogo:
		return false // a logo, which OCR rarely reads as the supplier's name
	case l.IsLarge() && l.Size >= similarSizeMin*t.Size && l.adjoins(t):
		return true
	default: // a title that may be a label yields to much larger text
		return !t.isUnmistakable() && l.Size >= muchLarger && l.Size >= muchLarger*t.Size && !p.isLogo(l)
	}
}

// introducesOwnNumber reports whether l may be a title in the form of a label: unknown words in large type at the top of
// the page, before a number that another line calls an invoice.
func (p *Page) introducesOwnNumber(l *Line) bool {
	const minDigits = 5
	if !l.IsLarge() || l.Kind != Unknown || l.numbered || len(l.unknown) == 0 || !strings.HasSuffix(l.Text, ":") ||
		l.At.To == len(l.Row.Tokens) || float64(l.Box[1]) > logoShare*float64(p.height) {
		return false
	}
	number := l.Row.Tokens[l.At.To].Text
	digits, _ := value.Counts(number)
	return digits >= minDigits && slices.ContainsFunc(p.rows, func(r *layout.Row) bool {
		return r != l.Row && strings.Contains(r.Text, number) && NamesInvoice(r.Text)
	})
}

// isUnmistakable reports whether l is a title and cannot be a label: a kind without a number, in large type or in
// capitals on its own.
func (l *Line) isUnmistakable() bool {
	return l.isBare() && l.Kind > Bill && (l.IsLarge() || value.AllUpper(l.Text) && len(l.Row.Cells) == 1)
}

// warns reports whether text has a word that may reverse or void a document, such as "refund" or "draft".
func warns(text string) bool {
	return slices.ContainsFunc([]locale.Kind{"refunds", "drafts", "cancellations"}, func(list locale.Kind) bool { return locale.Has(list, text) })
}

// adjoins reports whether l stands directly above or below other, as a second line of the same heading does.
func (l *Line) adjoins(other *Line) bool {
	gap := max(l.Box[1]-other.Box[3], other.Box[1]-l.Box[3])
	return layout.InColumn(l.Box, other.Box) && (gap <= 2*max(l.Box.H(), other.Box.H()) || l.Row.Index == other.Row.Index-1)
}

// isInTable reports whether l is in or below the head of the first table of amounts.
func (p *Page) isInTable(l *Line) bool {
	const minColumns, rowsToAmount = 3, 2
	for i, row := range p.rows[:l.Row.Index-p.rows[0].Index+1] {
		below := p.rows[i+1 : min(len(p.rows), i+1+rowsToAmount)]
		if len(row.Cells) >= minColumns && !value.HasDigit(row.Text) && slices.ContainsFunc(below, func(r *layout.Row) bool { return HasAmount(r.Text) }) {
			return row == l.Row || p.Title != nil && p.Title.Row.Index < row.Index
		}
	}
	return false
}

// linesBelow returns the text of up to n cells that follow l closely in its column.
func (p *Page) linesBelow(l *Line, n int) (out []string) {
	last := l.Box
	for _, row := range p.rows[l.Row.Index-p.rows[0].Index+1:] {
		k := slices.IndexFunc(row.Cells, func(c layout.Span) bool { return layout.InColumn(last, row.BoxOf(c)) })
		if len(out) == n || row.Box[1]-last[3] > 2*max(last.H(), row.Box.H()) {
			break
		}
		if k >= 0 {
			out, last = append(out, row.TextOf(row.Cells[k])), row.BoxOf(row.Cells[k])
		}
	}
	return out
}

var (
	streetAndNumber = pattern.New(`^\pL[\pL .'-]{3,} \d{1,4}[a-zA-Z]?(?:/\d{1,3}[a-zA-Z]?)?(?:,|$)`)
	postcodeAndTown = pattern.New(`(?:^|[ -])\d{3} ?\d{1,2} \pL{2}`)
)

// headsAddress reports whether l stands directly above a street or a postcode, as a name, a slogan or a district does.
func (p *Page) headsAddress(l *Line) bool {
	below := p.linesBelow(l, 2)
	if len(below) == 0 || !value.HasDigit(below[0]) || strings.Contains(below[0], ":") || LabelKind(below[0]) != Unknown {
		return false
	}
	street := below[0]
	return locale.Has("streets before", street) || locale.Has("streets behind", street) || locale.Has("post boxes", street) ||
		isPostcodeLine(street) ||
		streetAndNumber.MatchString(street) && (strings.HasSuffix(street, ",") || postcodeAndTown.MatchString(strings.Join(below, " ")))
}

// isLogo reports whether l is a brand at the top of the page. A title may stand there too, so l must be spelt like a
// brand, or the page must have another title that is set apart.
func (p *Page) isLogo(l *Line) bool {
	t := p.Title
	if float64(l.Box[1]) > logoShare*float64(p.height) {
		return false
	}
	return isSpeltLikeBrand(l.Text) ||
		t != nil && t.Row.Index-l.Row.Index >= minRowsToLogo && (t.IsLarge() || t.setApart) && !strings.Contains(t.Text, ":")
}

// isSpeltLikeBrand reports whether text begins in lower case, or has a capital after a small letter or a symbol such as
// & or ®.
func isSpeltLikeBrand(text string) bool {
	previous := ' '
	for i, r := range text {
		if i == 0 && unicode.IsLower(r) || unicode.IsUpper(r) && unicode.IsLower(previous) || strings.ContainsRune("&®™+|", r) {
			return true
		}
		previous = r
	}
	return false
}

// DisplacedTitle returns a line that is nothing but the name of a kind, and that stands where headings are not searched:
// in large type in the lower part of the page, or turned along its edge. It returns nil if there is none.
func (p *Page) DisplacedTitle() *Line {
	for _, row := range p.rows {
		for _, cell := range row.Cells {
			box := row.BoxOf(cell)
			isTurned := box.H() > 2*box.W()
			if !isTurned && (float64(box[1]) <= headerShare*float64(p.height) || p.ruler.size(row.Tokens[cell.From:cell.To]) < muchLarger) {
				continue
			}
			l := &Line{Row: row, At: cell, Text: row.TextOf(cell), Box: box, Size: muchLarger, wording: readWording(wordsOf(row, cell))}
			if l.Kind > Bill && !l.isLabel && !l.Mixed && len(l.unknown) == 0 && !HasAmount(row.Text) {
				return l
			}
		}
	}
	return nil
}
