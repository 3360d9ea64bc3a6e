package request

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// fitsOneRequest reports whether a document of the given load may be read with one request.
func (r *reader) fitsOneRequest(size load) bool {
	return size.fitsRequest(r.limits()) && len(r.longFields) == 0
}

// plan returns the parts in which the selected lines are read. It depends only on the input, and no part depends on the
// answer to another.
func (r *reader) plan() []*part {
	parts := []*part{{lines: r.lines, fields: r.out.Fields, asksKind: true}}
	if limit := r.limits(); !r.out.Excerpt && !r.fitsOneRequest(loadOf(r.lines)) {
		if len(r.longFields) == 0 {
			limit.tokens = math.MaxInt
		}
		parts = r.divide(*parts[0], limit, func(s doc.FieldSpec) bool { return slices.Contains(r.longFields, s.Name) })
	}
	for i, p := range parts {
		p.room, p.order = r.roomFor(p), []int{i}
		r.Logger.Debug("planned LLM request", "id", r.Document, "part", i+1, "parts", len(parts),
			"pages", pageNumbers(p.lines), "rows", len(p.expectedRows()))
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
	return append(parts, r.fragments(p, pieces, limit)...)
}

// fragments returns a part with its context for each of pieces, which together are the lines of p.
func (r *reader) fragments(p part, pieces [][]line, limit load) (parts []*part) {
	for _, lines := range pieces {
		piece, end := p, p.start+len(lines)
		piece.lines, piece.isFragment = lines, true
		piece.before, piece.after = r.contextBefore(&piece, limit.bytes/3), r.contextAfter(&piece, limit.bytes/3)
		parts, p.start = append(parts, &piece), end
	}
	return parts
}

// cut divides lines into consecutive pieces that fit into limit. It divides a page only if the page alone is too long
// and has no image, and then between the rows of a table.
func cut(lines []line, limit load) (pieces [][]line) {
	for len(lines) > 0 {
		n := max(1, countWithin(lines, limit))
		if n < len(lines) && lines[n].page == lines[n-1].page {
			pages := byPage(lines[:n])
			switch row := lines[n].tableRow; {
			case len(pages) > 1:
				n -= len(pages[len(pages)-1])
			case lines[0].onImage:
				n = len(byPage(lines)[0])
			case row != nil && row != lines[0].tableRow:
				n = slices.IndexFunc(lines, func(l line) bool { return l.tableRow == row })
			}
		}
		pieces, lines = append(pieces, lines[:n]), lines[n:]
	}
	return pieces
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
	limit.lines = (size.lines + 1) / 2
	if size.tokens <= r.maxRoom() { // the tables do not explain the truncation, so their size is not a guide
		limit.tokens = math.MaxInt
	}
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
