package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file finds the places at which an invoice may name its seller.

// mention is one place at which a document prints what may be a company's name.
type mention struct {
	piece
	// last is the last line of a name that spans several lines, and otherwise the name itself.
	last  piece
	signs signSet
}

// cues are the phrases that introduce a name, with the sign that each gives to that name.
var cues = []struct {
	phrase *locale.Pattern
	sign   signSet
}{
	{locale.NewPattern(`(?i){account holders}`), accountHolderName},
	{locale.NewPattern(`(?i){cheque payees}`), accountHolderName},
	{locale.NewPattern(`(?i){sold by}|{operators}`), namedAsSeller},
	{locale.NewPattern(`(?i){principals}`), namedAsSeller},
	{locale.NewPattern(`(?i){self references}(?:\W*(?:19|20)\d\d)*`), selfReference},
	{locale.NewPattern(`(?i){intermediaries}`), thirdParty},
}

// behalf matches the words with which a signature block begins.
var behalf = locale.NewPattern(`(?i)^{signed on behalf}`)

// maxNameWords is the maximum number of words in a name.
const maxNameWords = 12

// findMentions returns the possible company names on the first two pages and the last page.
func (r *Reader) findMentions() []mention {
	var out []mention
	for _, c := range r.cells() {
		if !r.isOuterPage(c.Row.Page, 2) || !value.HasLetters(c.Text, 2) && !strings.Contains(c.Text, "©") {
			continue
		}
		found := r.findIntroducedNames(c)
		isTaken := func(p piece) bool {
			return slices.ContainsFunc(found, func(m mention) bool { return m.Row == p.Row && m.At.Overlaps(p.At) })
		}
		for _, m := range r.splitIntoNames(c) {
			if !isTaken(m.piece) || m.signs.has(fragment) {
				found = append(found, m)
			}
		}
		if name := c.extractCompanyName(); name.Row != nil && !isTaken(name) && r.looksLikeName(name) {
			found = append(found, mention{name, name, inSentence})
		}
		out = append(out, found...)
	}
	for i := 0; i < len(out); i++ { // a joined name may continue in turn
		if joined, ok := r.joinWithNextCell(out[i]); ok {
			out = append(out, joined)
		} else if joined, ok := r.joinWithNextLine(out[i]); ok {
			out = append(out, joined)
		}
	}
	return append(out, r.findNamesOfAddresses()...)
}

// findNamesOfAddresses returns the names of the postal addresses and the name under the seller label.
func (r *Reader) findNamesOfAddresses() (out []mention) {
	for _, p := range r.parties().list {
		if p.name.Row == nil || !r.isOuterPage(p.page, 2) || !r.looksLikeName(p.name.trimToName()) {
			continue
		}
		m := r.mentionOf(p.name.trimToName())
		if p.hasPlace() {
			m.signs |= headsAddress
		}
		if p == r.parties().seller && p.role == doc.PartySeller && !r.isPayeeAddress(p) {
			m.signs |= sellerBlock
		}
		if p.oneLine && !p.footer && r.isAboveAddressee(p) {
			m.signs |= returnAddress
		}
		out = append(out, m)
	}
	if name, ok := r.labelledSellerName(); ok {
		m := r.mentionOf(name.trimToName())
		m.signs |= sellerLabel
		out = append(out, m)
	}
	return out
}

// captionWithin is the maximum number of rows between a label and the name that it announces.
const captionWithin = 3

// isPayeeAddress reports whether the address p follows a label such as "Remit to".
func (r *Reader) isPayeeAddress(p *party) bool {
	return slices.ContainsFunc(r.parties().marks, func(m page.LabelMatch) bool {
		return locale.Is("payees", m.Row.TextOf(m.At)) && (m.Row == p.name.Row || isWithinRowsAbove(m.Row, p.name.Row, captionWithin))
	})
}

// isAboveAddressee reports whether the one-line address p stands above another name, as the return address in an
// envelope window does.
func (r *Reader) isAboveAddressee(p *party) bool {
	const maxGap = 8 // text heights
	return p.page == 0 && p.role != doc.PartyBuyer && p.role != doc.PartyOther && slices.ContainsFunc(r.parties().list, func(o *party) bool {
		gap := o.box[1] - p.box[3]
		return o.page == 0 && !o.oneLine && o.row > p.row && gap < maxGap*r.page.Layout.Heights[0] && inColumn(o.box, p.box) && !o.sameAddress(p)
	})
}

// mentionOf returns name as a mention. If the text of name continues on the lines below, it finds the last line.
func (r *Reader) mentionOf(name piece) mention {
	m := mention{piece: name, last: name}
	if containsNormalised(name.Row.Text, name.Text) {
		return m
	}
	for _, l := range r.followColumn(name, down, nameLines-1) {
		if containsNormalised(name.Text, l.name().Text) {
			m.last = l
		}
	}
	return m
}

// findIntroducedNames returns the names that follow a cue in the cell c, or the words "for" above a signature.
func (r *Reader) findIntroducedNames(c piece) (out []mention) {
	for _, cue := range cues {
		if at := cue.phrase.FindStringIndex(c.Text); at != nil {
			if name, ok := r.nameAfter(c, at[1]); ok {
				out = append(out, mention{name, name, cue.sign})
			}
		}
	}
	if at := behalf.FindStringIndex(c.Text); at != nil && r.isAboveSignature(c) {
		if name, ok := r.nameAfter(c, at[1]); ok {
			out = append(out, mention{name, name, signature})
		}
	}
	return out
}

// nameAfter returns the name that follows the first end bytes of the cell c: in c, in the next cell or on the next line.
func (r *Reader) nameAfter(c piece, end int) (piece, bool) {
	rw, from := c.Row, c.At.From
	for from < c.At.To && (rw.Starts[from] < rw.Starts[c.At.From]+end || !value.HasAlnum(rw.Tokens[from].Text)) {
		from++
	}
	var places []piece
	if from < c.At.To {
		places = append(places, pieceAt(rw, layout.Span{From: from, To: c.At.To}))
	} else {
		if from < len(rw.Tokens) && rw.Tokens[from].Box[0]-c.box()[2] < maxBlockOffset*r.page.Layout.Heights[rw.Page] {
			places = append(places, pieceAt(rw, rw.CellOf(from)))
		}
		for _, l := range r.followColumn(c, down, 1) {
			places = append(places, l.cell())
		}
	}
	for _, p := range places {
		if name := p.leadingProperName(); name.Row != nil && r.looksLikeName(name) {
			return name, true
		}
	}
	return piece{}, false
}

// leadingProperName returns the capitalised words with which p begins, up to the end of a legal form or a
// punctuation mark. The result has a nil Row if there are none, or if the words are a label.
func (p piece) leadingProperName() piece {
	tokens, from := p.Row.Tokens, p.At.From
	for from < p.At.To && !value.HasAlnum(tokens[from].Text) {
		from++
	}
	if name := pieceAt(p.Row, layout.Span{From: from, To: p.At.To}).extractCompanyName(); name.Row != nil && name.At.From == from {
		return name
	}
	to := from
	for i := from; i < p.At.To; i++ {
		word := tokens[i].Text
		if isNameConnector(word) && !isSeparator(word) || locale.IsExactly("name links", word) {
			continue
		}
		if strings.HasSuffix(word, ":") && to == from || !strings.ContainsFunc(word, value.MayBeCapital) || hasKeyword(word, "reached by") {
			break
		}
		if to = i + 1; strings.ContainsAny(word[len(word)-1:], ",;!") || len(word) > len("Bros.") && strings.HasSuffix(word, ".") {
			break
		}
	}
	if to == from {
		return piece{}
	}
	name := pieceAt(p.Row, layout.Span{From: from, To: to})
	return name.withText(strings.Trim(name.Text, ` ,;.!"“”«»'`))
}

// isAboveSignature reports whether a caption such as "Authorised signatory" stands below p.
func (r *Reader) isAboveSignature(p piece) bool {
	const maxRows, maxGap = 8, 12 // the gap is in text heights
	for _, rw := range r.page.Layout.Below(p.Row, maxRows) {
		if rw.Box[1]-p.box()[3] < maxGap*r.page.Layout.Heights[rw.Page] && slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
			return inColumn(rw.BoxOf(c), p.box()) && hasKeyword(rw.TextOf(c), "signatories")
		}) {
			return true
		}
	}
	return false
}
