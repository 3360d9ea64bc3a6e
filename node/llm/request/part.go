package request

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// part is what one request asks about which lines.
type part struct {
	lines    []line
	start    int   // the index of the first line in reader.lines
	order    []int // the position in the plan, followed by the position in each later division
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

// The limits of one request. They suit a context window of 128,000 tokens, and the documented one of 16,384 tokens for
// a local server. A request that a smaller model rejects is divided.
var (
	externalLimits = load{bytes: 300_000, images: 8, tokens: 6_000, lines: math.MaxInt}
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
		for _, column := range columnsOf(s) {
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
		size := loadOf(p.lines)
		room += max(2*size.tokens, size.bytes/bytesPerToken) // a list need not be printed as a table
	}
	return min(room, r.maxRoom())
}
