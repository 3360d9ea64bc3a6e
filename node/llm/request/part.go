package request

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// part is what one request asks about which lines.
type part struct {
	lines    []line
	start    int // the index of the first line in reader.lines
	fields   []doc.FieldSpec
	asksKind bool
	room     int // the limit of the response, in tokens

	isFragment    bool   // other parts ask for the same fields
	before, after []line // the context of a fragment

	answer prompt.Answer
}

// load measures lines by what they add to a request and to its response.
type load struct {
	bytes, images int // in the request
	tokens, lines int // tokens estimates the table rows in the response; lines is the measure if that was too low
}

var unlimited = load{math.MaxInt, math.MaxInt, math.MaxInt, math.MaxInt}

func (a load) plus(b load) load {
	return load{a.bytes + b.bytes, a.images + b.images, a.tokens + b.tokens, a.lines + b.lines}
}

func (a load) fitsRequest(limit load) bool { return a.bytes <= limit.bytes && a.images <= limit.images }

func (a load) fits(limit load) bool {
	return a.fitsRequest(limit) && a.tokens <= limit.tokens && a.lines <= limit.lines
}

func loadOf(lines []line) (sum load) {
	for _, l := range lines {
		sum = sum.plus(l.load)
	}
	return sum
}

// countWithin returns how many of the first lines fit into limit.
func countWithin(lines []line, limit load) int {
	var sum load
	for i, l := range lines {
		if sum = sum.plus(l.load); !sum.fits(limit) {
			return i
		}
	}
	return len(lines)
}

// The limits of one request. Those of a local server suit the documented context window of 16,384 tokens.
var (
	externalLimits = load{bytes: 150_000, images: 8, tokens: 6_000, lines: math.MaxInt}
	localLimits    = load{bytes: 20_000, images: 3, tokens: 4_000, lines: math.MaxInt}
)

// The largest responses, in tokens.
const (
	externalRoom = 16_000
	localRoom    = 8_000
)

// Estimates of the size of a response.
const (
	bytesPerToken  = 3
	baseTokens     = 300
	tokensPerValue = 60
	tokensPerText  = 160 // for an imported field, which may ask for a clause or a summary
	tokensPerList  = 600 // for a table, repeated field or structured value, beside the rows in the text
	tokensPerImage = 500 // for the rows that OCR missed
)

// limits returns the limits of one request for the document's lines. The schema takes some of the bytes.
func (r *reader) limits() load {
	limit := externalLimits
	if r.Provider.LAN {
		limit = localLimits
	}
	limit.bytes = max(limit.bytes/3, limit.bytes-len(r.Type.Schema))
	return limit
}

func (r *reader) maxRoom() int {
	if r.Provider.LAN {
		return localRoom
	}
	return externalRoom
}

// tokensOfKeys estimates the tokens of the column names and punctuation in a row of the widest table.
func tokensOfKeys(fields []doc.FieldSpec) (widest int) {
	for _, s := range fields {
		tokens := 0
		for _, column := range s.Columns {
			tokens += 3 + len(column.Name)/4
		}
		widest = max(widest, tokens)
	}
	return widest
}

// roomFor returns a generous limit for the response to p.
func (r *reader) roomFor(p *part) int {
	room := baseTokens
	for _, s := range p.fields {
		switch {
		case isList(s):
			room += tokensPerList
		case s.Schema != nil:
			room += tokensPerText
		default:
			room += tokensPerValue
		}
	}
	if slices.ContainsFunc(p.fields, isList) {
		room += 2 * loadOf(p.lines).tokens
	}
	return min(room, r.maxRoom())
}

// fitsOneRequest reports whether lines of the given load may be read with one request. The estimate of the rows includes
// forms and tables that nobody asked for, so only an estimate beyond the largest response rules that out.
func (r *reader) fitsOneRequest(size load) bool {
	return size.fitsRequest(r.limits()) && (size.tokens <= r.maxRoom() || !slices.ContainsFunc(r.Fields, isTable))
}

// plan returns the parts in which the selected lines are read.
func (r *reader) plan() []*part {
	parts := []*part{{lines: r.lines, fields: r.out.Fields, asksKind: true}}
	if limit := r.limits(); !r.out.Excerpt && !r.fitsOneRequest(loadOf(r.lines)) {
		if !slices.ContainsFunc(r.Fields, isTable) {
			limit.tokens = math.MaxInt
		}
		parts = r.divide(*parts[0], limit, isTable)
	}
	for _, p := range parts {
		p.room = r.roomFor(p)
	}
	return parts
}

// divide divides p into parts that fit into limit. If only the answer is too long, because of the fields for which
// isLong returns true, the first part asks for the other fields with all lines of p.
func (r *reader) divide(p part, limit load, isLong func(doc.FieldSpec) bool) (parts []*part) {
	pieces := cut(p.lines, limit)
	if len(pieces) == 1 {
		return []*part{&p}
	}
	if short := filter(p.fields, func(s doc.FieldSpec) bool { return !isLong(s) }); len(short) > 0 && loadOf(p.lines).fitsRequest(limit) {
		whole := p
		whole.fields, p.fields, p.asksKind = short, filter(p.fields, isLong), false
		parts = append(parts, &whole)
	}
	for _, lines := range pieces {
		piece, end := p, p.start+len(lines)
		piece.lines, piece.isFragment = lines, true
		piece.before, piece.after = contextBefore(r.lines[:p.start]), r.lines[end:min(len(r.lines), end+linesAfter)]
		piece.before, piece.after = shorten(piece.before, limit), shorten(piece.after, limit)
		parts, p.start = append(parts, &piece), end
	}
	return parts
}

// cut divides lines into consecutive pieces that fit into limit. It divides a page only if the page alone is too long
// and has no image.
func cut(lines []line, limit load) (pieces [][]line) {
	for len(lines) > 0 {
		n := max(1, countWithin(lines, limit))
		if n < len(lines) && lines[n].page == lines[n-1].page {
			pages := byPage(lines[:n])
			if len(pages) > 1 {
				n -= len(pages[len(pages)-1])
			} else if lines[0].onImage {
				n = len(byPage(lines)[0])
			}
		}
		pieces, lines = append(pieces, lines[:n]), lines[n:]
	}
	return pieces
}

// The context of a fragment.
const (
	linesOfTitle   = 4
	headingsBefore = 3
	linesBefore    = 16
	linesAfter     = 12 // enough to pass a footer and a letterhead
)

// contextBefore returns the lines of earlier that explain what follows: the first lines, the first and the latest
// column headings with the lines above them, and the last lines.
func contextBefore(earlier []line) (out []line) {
	var headings []int
	for i, l := range earlier {
		digits, letters := value.Counts(l.row.Text)
		startsTable := i == 0 || len(earlier[i-1].row.Cells) != len(l.row.Cells) || value.HasDigit(earlier[i-1].row.Text)
		if len(l.row.Cells) > 1 && letters > 4*digits && startsTable && (digits == 0 || i == 0 || !isTableRow(earlier[i-1].row)) {
			headings = append(slices.DeleteFunc(headings, func(k int) bool { return earlier[k].text == l.text }), i)
		}
	}
	if len(headings) > 2*headingsBefore {
		headings = slices.Delete(headings, headingsBefore, len(headings)-headingsBefore)
	}
	for i, l := range earlier {
		if i < linesOfTitle || i >= len(earlier)-linesBefore || slices.Contains(headings, i) || slices.Contains(headings, i+1) {
			out = append(out, l)
		}
	}
	return out
}

// shorten removes lines from the middle of a context until it takes at most a third of a request.
func shorten(context []line, limit load) []line {
	for len(context) > 0 && loadOf(context).bytes > limit.bytes/3 {
		context = slices.Concat(context[:len(context)/2], context[len(context)/2+1:])
	}
	return context
}

// The smallest parts that are divided after a truncated response. The model is at fault if smaller ones do not fit.
const (
	minDividedLines  = 24
	minDividedFields = 48
)

// retryTruncated returns the parts that replace p if its response is truncated, or nil if nothing would help.
func (r *reader) retryTruncated(p *part) []*part {
	again, size, limit := *p, loadOf(p.lines), r.limits()
	again.room = r.maxRoom()
	limit.tokens, limit.lines = math.MaxInt, (size.lines+1)/2
	isLong := isList
	if slices.ContainsFunc(p.fields, isTable) {
		isLong = isTable
	}
	switch {
	case p.room < again.room*3/4:
		return []*part{&again}
	case len(p.fields) >= minDividedFields:
		rest := again
		again.fields, rest.fields, rest.asksKind = p.fields[:len(p.fields)/2], p.fields[len(p.fields)/2:], false
		return []*part{&again, &rest}
	case !r.out.Excerpt && slices.ContainsFunc(p.fields, isList) && (size.lines >= minDividedLines || size.images > 1):
		if parts := r.divide(again, limit, isLong); len(parts) > 1 {
			return parts
		}
	}
	return nil
}

// minDividedBytes is the text below which dividing a request hardly shortens it.
const minDividedBytes = 600

// retryTooLarge returns the parts that replace p if it exceeds the model's context window, or nil.
func (r *reader) retryTooLarge(p *part) []*part {
	size, limit := loadOf(p.lines), unlimited
	limit.bytes, limit.images = size.bytes*3/5, (size.images+1)/2
	parts := r.divide(*p, limit, func(doc.FieldSpec) bool { return true })
	if r.out.Excerpt || len(parts) == 1 || size.bytes < minDividedBytes && size.images < 2 {
		return nil
	}
	for _, smaller := range parts {
		smaller.room = min(r.roomFor(smaller), max(p.room/2, baseTokens)) // the window also holds the response
	}
	return parts
}
