package review

import (
	"context"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
)

// A document has at most so many tags of at most so many letters.
const (
	mostTags = 20
	longTag  = 40
)

// maxRequestTags bounds the tags that one request adds or removes, including repeated and empty ones.
const maxRequestTags = 200

// Tag gives a document that was read some tags and takes others away. Errors: NotFound, Conflict, Invalid.
func (s *Service) Tag(ctx context.Context, id doc.ID, m Move, add, remove []string) (doc.Record, error) {
	return s.move(ctx, id, m, func(now doc.Record) (doc.Record, error) {
		if now.State != doc.StateReview && now.State != doc.StateDone {
			return now, doc.Errorf(doc.Conflict, "document %s is %s: it can be tagged once it was read", id, now.State)
		}
		tags, err := tagged(now.Tags, add, remove)
		if err != nil {
			return now, err
		}
		assigned := now.Assigned
		next, err := now.Next(now.State, m.By, time.Now().UTC())
		next.Tags, next.Assigned = tags, assigned
		return next, err
	})
}

// tagged gives the tags in the order in which they came; upper and lower case are alike.
func tagged(tags, add, remove []string) ([]string, error) {
	if len(add) > maxRequestTags || len(remove) > maxRequestTags { // before the loop, whose cost is quadratic
		return nil, doc.Errorf(doc.Invalid, "a document has at most %d tags", mostTags)
	}
	same := func(a string) func(string) bool { return func(b string) bool { return strings.EqualFold(a, b) } }
	var out []string
	for _, tag := range slices.Concat(tags, add) {
		tag = strings.Join(strings.Fields(tag), " ")
		switch {
		case tag == "" || slices.ContainsFunc(remove, same(tag)) || slices.ContainsFunc(out, same(tag)):
			continue
		case len([]rune(tag)) > longTag || strings.ContainsFunc(tag, func(r rune) bool { return r == ',' || !unicode.IsPrint(r) }):
			return nil, doc.Errorf(doc.Invalid, "%q is not a valid tag: use up to %d letters, without a comma", tag, longTag)
		}
		out = append(out, tag)
	}
	if len(out) > mostTags {
		return nil, doc.Errorf(doc.Invalid, "a document has at most %d tags", mostTags)
	}
	return out, nil
}
