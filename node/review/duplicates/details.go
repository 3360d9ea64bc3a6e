package duplicates

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file compares what tells apart two documents with the same key values: the time of a purchase, and the goods of
// a delivery.

// comparison is the outcome of comparing one attribute of two documents.
type comparison int

const (
	unknownValue comparison = iota
	equalValue
	differentValue
)

// compareLists reports whether any element of a matches one of b, or unknownValue if either list is empty.
func compareLists[T any](a, b []T, match func(T, T) bool) comparison {
	switch {
	case len(a) == 0 || len(b) == 0:
		return unknownValue
	case countMatches(a, b, match) > 0:
		return equalValue
	}
	return differentValue
}

// countMatches returns how many elements of a match an element of b.
func countMatches[T any](a, b []T, match func(T, T) bool) (n int) {
	for _, x := range a {
		if slices.ContainsFunc(b, func(y T) bool { return match(x, y) }) {
			n++
		}
	}
	return n
}

// clockTime is a printed time of day. second and half are empty if they are not printed.
type clockTime struct {
	hour           int // 0 to 11
	minute, second string
	half           string // "a" or "p"
}

func (t clockTime) matches(o clockTime) bool {
	agree := func(a, b string) bool { return a == b || a == "" || b == "" }
	return t.hour == o.hour && t.minute == o.minute && agree(t.second, o.second) && agree(t.half, o.half)
}

var (
	// clockPattern matches a time of day. OCR often joins it to the date before it.
	clockPattern = regexp.MustCompile(`([01]\d|2[0-3]|\b\d)(?: ?: ?|h)([0-5]\d)(?: ?: ?([0-5]\d))?(?: ?([ap])\.?m\b)?`)
	// dottedClock matches a time as in "12.24 Uhr", which would be an amount without its unit.
	dottedClock = regexp.MustCompile(`\b(\d\d?)\.(\d\d) ?uhr\b`)
	// clockRange matches opening hours.
	clockRange = regexp.MustCompile(`\d\d?[:h]\d\d ?(?:[ap]\.?m\.?|uhr)? ?(?:-|–|to|bis|à) ?\d\d?[:h]\d\d`)
)

// parseTimes returns the times of day in a line of text, except for ranges.
func parseTimes(line string) (times []clockTime) {
	line = clockRange.ReplaceAllString(dottedClock.ReplaceAllString(strings.ToLower(line), "$1:$2"), " ")
	for _, m := range clockPattern.FindAllStringSubmatch(line, -1) {
		hour, _ := strconv.Atoi(m[1])
		t := clockTime{hour: hour % 12, minute: m[2], second: m[3], half: m[4]}
		switch {
		case hour > 12:
			t.half = "p"
		case t.half == "" && hour < 12 && len(m[1]) == 2 && !strings.Contains(line, "m"):
			t.half = "a"
		}
		times = append(times, t)
	}
	return times
}

// purchaseTimes returns the times of day that may be that of the purchase on r: those beside its date, or else those
// that do not look like opening hours.
func purchaseTimes(r *doc.Result, text doc.Reading) []clockTime {
	date := r.Field(r.FactField("issued_on"))
	var besideDate, elsewhere []clockTime
	for i, page := range text.Pages {
		lines, dateRow := map[int]string{}, ""
		for _, w := range page.Words {
			lines[w.Line] += w.Text + " "
			if middle := (w.Box[1] + w.Box[3]) / 2; date != nil && date.Page == i+1 && date.Box != nil && date.Box[1] <= middle && middle < date.Box[3] {
				dateRow += w.Text + " "
			}
		}
		besideDate = append(besideDate, parseTimes(dateRow)...)
		for _, line := range lines {
			elsewhere = append(elsewhere, parseTimes(line)...)
		}
	}
	// Some tills print 00:00 with every date.
	besideDate = slices.DeleteFunc(besideDate, func(t clockTime) bool {
		return t.hour == 0 && t.minute == "00" && t.half == "a" && strings.Trim(t.second, "0") == ""
	})
	if len(besideDate) > 0 {
		return besideDate
	}
	return slices.DeleteFunc(elsewhere, func(t clockTime) bool {
		return strings.Trim(t.second, "0") == "" && (t.minute == "00" || t.minute == "30")
	})
}

// loadTimes sets the times of purchase of p, the facts of r. They come from the page text, because no result has them.
// Errors: Unavailable.
func (b *Service) loadTimes(ctx context.Context, p *documentFacts, r doc.Record) error {
	if p.hasTimes || b.cfg.PageText == nil {
		return nil
	}
	text, err := b.cfg.PageText(ctx, r)
	if ctx.Err() != nil || doc.CodeOf(err) == doc.Unavailable {
		return fmt.Errorf("read the time of purchase of document %s: %w", r.ID, cmp.Or(err, ctx.Err()))
	}
	if err != nil { // such as a file whose password this node lacks
		b.log.Warn("cannot read the time of purchase; comparing the receipt by its number only", "id", r.ID, "error", err)
	}
	p.times, p.hasTimes = purchaseTimes(r.Result, text), true
	return nil
}

// lineItem is a row of the line items, in the form in which it is compared.
type lineItem struct{ article, description, quantity string }

func (l lineItem) matches(o lineItem) bool {
	if l.article != "" && o.article != "" {
		return l.quantity == o.quantity && value.Distance(l.article, o.article, 0) == 0
	}
	return l.quantity == o.quantity && l.description != "" && value.Distance(l.description, o.description, 0) == 0
}

// lineItemsOf returns the line items of r.
func lineItemsOf(r *doc.Result) (items []lineItem) {
	for _, row := range cmp.Or(r.Field("line_items"), &doc.Field{}).Rows {
		cells := map[string]string{}
		for _, cell := range row {
			cells[cell.Name] = cell.Value
		}
		if item := (lineItem{value.Compact(cells["article_no"]), value.Compact(cells["description"]), cells["quantity"]}); item.article+item.description != "" {
			items = append(items, item)
		}
	}
	return items
}

// compareLineItems reports whether most rows of the shorter list are in the longer one. The shorter list may come from
// a scan that lacks a page, and either may have misread rows.
func compareLineItems(a, b []lineItem) comparison {
	if len(a) > len(b) {
		a, b = b, a
	}
	switch {
	case len(a) == 0:
		return unknownValue
	case 2*countMatches(a, b, lineItem.matches) > len(a):
		return equalValue
	}
	return differentValue
}
