package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

const (
	sharePageSize     = 500
	shareMaxDocuments = 200_000
	shareTimeout      = 20 * time.Second
	daysPerWeek       = 7
)

// Share reports what proportion of documents needed an LLM, week by week. weeks is the number of past weeks to
// cover. For each document type and week, it returns how many documents were processed and how many of them needed
// an LLM request. The proportion falls as extraction learns from reviews.
func (s *Service) Share(ctx context.Context, weeks int) (doc.LLMUsage, error) {
	now := time.Now().UTC()
	today := now.Truncate(24 * time.Hour)
	from := today.AddDate(0, 0, -(int(now.Weekday())+daysPerWeek-1)%daysPerWeek-daysPerWeek*(weeks-1)) // a Monday
	out := doc.LLMUsage{Types: []doc.LLMTypeUsage{}}
	for n := range weeks {
		out.Weeks = append(out.Weeks, from.AddDate(0, 0, daysPerWeek*n).Format(time.DateOnly))
	}
	ctx, cancel := context.WithTimeout(ctx, shareTimeout)
	defer cancel()
	byType := map[string]*doc.LLMTypeUsage{}
	var err error
	out.Cut, err = s.visitExtracted(ctx, doc.Query{Since: from}, shareMaxDocuments, func(d doc.Summary, wasAsked bool) {
		n := int(d.ReceivedAt.Sub(from).Hours()) / 24 / daysPerWeek
		if n < 0 || n >= weeks {
			return
		}
		t := byType[d.Type]
		if t == nil {
			t = &doc.LLMTypeUsage{Type: d.Type, Read: make([]int, weeks), Asked: make([]int, weeks)}
			byType[d.Type] = t
		}
		if t.Read[n]++; wasAsked {
			t.Asked[n]++
		}
	})
	if err != nil {
		return out, err
	}
	for _, t := range byType {
		if slices.ContainsFunc(t.Asked, func(n int) bool { return n > 0 }) {
			out.Types = append(out.Types, *t)
		}
	}
	slices.SortFunc(out.Types, func(a, b doc.LLMTypeUsage) int { return cmp.Compare(a.Type, b.Type) })
	return out, nil
}

// visitExtracted calls visit for each extracted document that matches q, newest first, and reports to it whether a model
// was asked. It stops after about limit documents or when ctx ends, and then returns true.
func (s *Service) visitExtracted(ctx context.Context, q doc.Query, limit int, visit func(d doc.Summary, wasAsked bool)) (isCut bool, err error) {
	q.Limit, q.CountTo = sharePageSize, 1
	for seen := 0; ; {
		list, err := s.cfg.Documents.List(ctx, q)
		if err != nil && ctx.Err() == nil {
			return false, err
		}
		for _, d := range list.Documents {
			isUnread := d.Questions == 0 && (d.State == doc.StateFailed || s.backlog.has(d.ID))
			if d.Type != "" && d.Facts != nil && !isUnread { // otherwise an archive file, or never extracted
				visit(d, d.Questions > 0)
			}
		}
		seen += len(list.Documents)
		if q.Cursor = list.Next; q.Cursor == "" || seen >= limit || ctx.Err() != nil {
			return q.Cursor != "" || ctx.Err() != nil, nil
		}
	}
}

// Limits of TypeShare, which runs whenever the page of a type is opened.
const (
	typeShareDays      = 30
	typeShareDocuments = 5000
	typeShareRecords   = 10 // the documents that the prices are taken from
	typeShareTimeout   = 2 * time.Second
)

// TypeShare describes how the recent documents of one type were read.
type TypeShare struct {
	Days        int // the period
	Read, Asked int // processed documents, and those of them that were sent to a model
	// MeanMicros is the mean price of the latest documents that were sent, in millionths of Currency.
	MeanMicros int64
	Currency   string
}

// TypeShare is like Share for the latest documents of one type. It leaves out those that still wait for a model.
func (s *Service) TypeShare(ctx context.Context, typeName string) (TypeShare, error) {
	out := TypeShare{Days: typeShareDays}
	listing, cancel := context.WithTimeout(ctx, typeShareTimeout)
	defer cancel()
	var priced []doc.ID
	q := doc.Query{Type: typeName, Since: time.Now().AddDate(0, 0, -typeShareDays)}
	_, err := s.visitExtracted(listing, q, typeShareDocuments, func(d doc.Summary, wasAsked bool) {
		out.Read++
		if !wasAsked {
			return
		}
		if out.Asked++; out.Asked <= typeShareRecords {
			priced = append(priced, d.ID)
		}
	})
	if err != nil {
		return out, err
	}
	var micros, count int64
	for _, id := range priced {
		r, err := s.cfg.Documents.Get(ctx, id)
		if err != nil && doc.CodeOf(err) != doc.NotFound {
			return out, err
		}
		if r.Result == nil { // erased meanwhile
			continue
		}
		use, err := s.cfg.Gate.Usage.DocumentModelUse(id)
		if err != nil {
			return out, err
		}
		micros, count, out.Currency = micros+use.Micros, count+1, cmp.Or(out.Currency, use.Currency)
	}
	out.MeanMicros = micros / max(count, 1)
	return out, nil
}
