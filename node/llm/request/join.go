package request

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// join joins the answers of the parts. It returns the part that asks again for the single values on which they
// disagree, with the pages that support the rival values.
func (r *reader) join() (conflicts *part) {
	out := &r.out
	out.Answer, out.MergedRows, out.ComparedPages = prompt.Answer{}, nil, nil
	out.Values, out.Tables = map[string][]Value{}, map[string][][]Value{}
	for _, p := range r.answered {
		out.Payment = out.Payment.Join(p.answer.Payment)
		out.Amounts = append(out.Amounts, p.answer.Amounts...)
		if p.asksKind {
			out.Kind, out.About = cmp.Or(out.Kind, p.answer.Kind), cmp.Or(out.About, p.answer.About)
			out.FurtherDocuments = append(out.FurtherDocuments, p.answer.FurtherDocuments...)
		}
		if p.asksKind && r.asksForFurtherDocuments(p) {
			var pages []int
			for _, lines := range byPage(p.lines) {
				pages = append(pages, lines[0].page)
			}
			out.ComparedPages = append(out.ComparedPages, pages)
		}
	}
	out.CheckedMethod = r.findCheckedMethod()
	conflicts = &part{}
	var pages []int
	for _, s := range out.Fields {
		parts := filter(r.answered, func(p *part) bool {
			_, hasValue := p.answer.Values[s.Name]
			_, hasTable := p.answer.Tables[s.Name]
			return hasValue || hasTable
		})
		switch {
		case len(parts) == 0:
		case isTable(s):
			out.Tables[s.Name] = r.joinTable(s, parts)
		case len(parts) == 1:
			out.Values[s.Name] = parts[0].answer.Values[s.Name]
		case isList(s):
			out.Values[s.Name] = r.joinList(s, parts)
		default:
			var disputed []int
			if out.Values[s.Name], disputed = chooseValue(s, parts); len(disputed) > 0 {
				conflicts.fields, pages = append(conflicts.fields, s), append(pages, disputed...)
			}
		}
		isEmpty := slices.ContainsFunc(parts, func(p *part) bool { return slices.Contains(p.answer.Empty, s.Name) })
		if isEmpty && len(out.Values[s.Name])+len(out.Tables[s.Name]) == 0 {
			out.Empty = append(out.Empty, s.Name)
		}
	}
	conflicts.lines = filter(r.lines, func(l line) bool { return slices.Contains(pages, l.page) })
	return conflicts
}

// resolveConflicts lets the model choose among rival values by reading their pages together. If the pages do not fit
// into one request, or the request fails, the choice of chooseValue stands.
func (r *reader) resolveConflicts(ctx context.Context, p *part) {
	p.room = r.roomFor(p)
	if len(p.fields) == 0 || r.isStopped || !loadOf(p.lines).fitsRequest(r.limits()) || r.ask(ctx, p) != nil {
		return
	}
	for name, values := range p.answer.Values {
		if len(values) > 0 {
			r.out.Values[name] = values
		}
	}
}

// finalValuePattern matches the names of values that a document states last, after any subtotals.
var finalValuePattern = regexp.MustCompile(`total|closing|ending|final|due|(?:^|_)(?:sum|balance|end)(?:_|$)`)

// chooseValue returns the best of the parts' answers for the single field s. A value that a page supports beats
// one that is inferred, and any value beats false or zero. Among equals, the first wins, or the last for a total. If
// pages support different values, it also returns their pages.
func chooseValue(s doc.FieldSpec, parts []*part) (best []Value, disputedPages []int) {
	prefersLast := finalValuePattern.MatchString(s.Name) && !strings.Contains(s.Name, "opening") && s.Type != doc.Date
	bestRank, supported := 0, map[string]bool{}
	for _, p := range parts {
		for _, v := range p.answer.Values[s.Name] {
			rank := 1
			if text := v.Text(); text != "false" && text != "0" {
				rank++
			}
			if pages := p.pagesSupporting(v); len(pages) > 0 {
				rank, supported[strings.ToLower(v.Text())], disputedPages = rank+2, true, append(disputedPages, pages...)
			}
			if rank > bestRank || rank == bestRank && prefersLast {
				best, bestRank = []Value{v}, rank
			}
		}
	}
	if len(supported) <= 1 {
		return best, nil
	}
	return best, disputedPages
}

// pagesSupporting returns the pages of p that may print v or its passage.
func (p *part) pagesSupporting(v Value) []int {
	switch text := v.Text(); {
	case v.Printed != "":
		return p.pagesWith(v.Printed)
	case text == "true" || text == "false" || text == "0":
		return nil
	case v.JSON[0] != '"' && strings.Contains(text, "."): // the page may have fewer decimals
		return p.pagesWith(strings.TrimRight(text, "0"))
	default:
		return p.pagesWith(text)
	}
}

// pagesWith returns the first page of p whose text contains passage, or else the pages on whose images it may be.
func (p *part) pagesWith(passage string) []int {
	if passage = value.Squash(passage); passage == "" {
		return nil
	}
	for _, page := range byPage(p.lines) {
		var text strings.Builder
		for _, l := range page {
			text.WriteString(value.Squash(l.row.Text))
		}
		if strings.Contains(text.String(), passage) || strings.Contains(value.Squash(strings.Join(texts(page), " ")), passage) {
			return []int{page[0].page}
		}
	}
	return pageNumbers(filter(p.lines, func(l line) bool { return l.onImage }))
}

// joinField joins the entries of field s, and records those that were left out as reprints.
func (r *reader) joinField(s doc.FieldSpec, entries []*entry) []Value {
	values, merged := joinEntries(entries), RowSet{Field: s.Name}
	for _, e := range entries {
		if e.isReprint {
			merged.Pages = append(merged.Pages, e.source.page)
		}
	}
	if len(merged.Pages) > 0 {
		r.out.MergedRows = append(r.out.MergedRows, merged)
	}
	return values
}

// joinTable joins the parts' rows of table s.
func (r *reader) joinTable(s doc.FieldSpec, parts []*part) (rows [][]Value) {
	if len(parts) == 1 {
		return parts[0].answer.Tables[s.Name]
	}
	var entries []*entry
	for _, p := range parts {
		for _, row := range p.answer.Tables[s.Name] {
			var members []prompt.Member
			for i, cell := range row {
				if cell.JSON != nil {
					members = append(members, prompt.Member{Name: s.Columns[i].Name, Value: cell.JSON})
				}
			}
			entries = append(entries, newEntry(Value{JSON: prompt.Object(members)}, p))
		}
	}
	for _, v := range r.joinField(s, entries) {
		members, _ := prompt.Members(v.JSON)
		row := make([]Value, len(s.Columns))
		for i, column := range s.Columns {
			row[i].JSON = prompt.Lookup(members, column.Name)
		}
		rows = append(rows, row)
	}
	return rows
}

// joinList joins the parts' values of the repeated or structured field s.
func (r *reader) joinList(s doc.FieldSpec, parts []*part) []Value {
	var entries []*entry
	for _, p := range parts {
		for _, v := range p.answer.Values[s.Name] {
			entries = append(entries, newEntry(v, p))
		}
	}
	if s.Repeated || len(entries) == 0 {
		return r.joinField(s, entries)
	}
	for _, next := range entries[1:] {
		entries[0].absorb(next, merge(entries[0].JSON, next.JSON, next.from))
	}
	return []Value{entries[0].Value}
}

// findCheckedMethod returns MethodToCheck if the model has made a statement on payment for every line, and has
// received the image of every page with an unread mark. Otherwise it returns "".
func (r *reader) findCheckedMethod() doc.PaymentMethod {
	if r.MethodToCheck == "" || r.out.Excerpt || r.out.Redacted || r.mask != nil {
		return ""
	}
	for i := range r.Finder.Text().Pages {
		if r.hasMarkToCheck(i) && !slices.Contains(r.out.Images, r.pageNumber(i)) {
			return ""
		}
	}
	checked := map[*layout.Row]bool{}
	for _, p := range r.answered {
		for _, l := range p.lines {
			checked[l.row] = checked[l.row] || prompt.AsksForPayment(p.fields) && p.answer.Payment.Status != ""
		}
	}
	if slices.ContainsFunc(r.lines, func(l line) bool { return !checked[l.row] }) {
		return ""
	}
	return r.MethodToCheck
}
