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
	seen := 0
	for q := (doc.Query{Since: from, Limit: sharePageSize}); ; {
		list, err := s.cfg.Documents.List(ctx, q)
		if err != nil && ctx.Err() == nil {
			return out, err
		}
		for _, d := range list.Documents {
			n := int(d.ReceivedAt.Sub(from).Hours()) / 24 / daysPerWeek
			if d.Type == "" || d.Facts == nil || n < 0 || n >= weeks { // an archive file, or never extracted
				continue
			}
			t := byType[d.Type]
			if t == nil {
				t = &doc.LLMTypeUsage{Type: d.Type, Read: make([]int, weeks), Asked: make([]int, weeks)}
				byType[d.Type] = t
			}
			t.Read[n]++
			if d.Questions > 0 {
				t.Asked[n]++
			}
		}
		seen += len(list.Documents)
		if q.Cursor = list.Next; q.Cursor == "" || seen >= shareMaxDocuments || ctx.Err() != nil {
			out.Cut = q.Cursor != "" || ctx.Err() != nil
			break
		}
	}
	for _, t := range byType {
		if slices.ContainsFunc(t.Asked, func(n int) bool { return n > 0 }) {
			out.Types = append(out.Types, *t)
		}
	}
	slices.SortFunc(out.Types, func(a, b doc.LLMTypeUsage) int { return cmp.Compare(a.Type, b.Type) })
	return out, nil
}
