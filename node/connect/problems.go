package connect

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Problem is an ongoing fault of a connection, disk or node that needs an administrator's attention.
type Problem struct {
	ID    string // stable for as long as the problem lasts
	Kind  string // of the connection; empty: a node or its disk
	Name  string // of the connection, if it has one, or of the node
	Text  string // cause and remedy
	Since time.Time
}

// Language provides the UI translations and date format of one language.
type Language interface {
	// Word returns the translation of the text with the given key in a group of the catalogue.
	Word(group, word string) string
	Said(text string) string // translates an English message from the node
	// Day formats the date of at.
	Day(at time.Time) string
}

// Translations returns the UI translations for a language, for use in notifications.
func (t *Task) Translations(language string) Language { return t.site.In(language) }

// ReviewBacklog counts the documents that need a user's attention: those in review and those that failed.
type ReviewBacklog struct {
	Review, Failed int
	Oldest         time.Time // arrival time of the oldest document in review
}

// CountReviewBacklog counts the documents in review and the failed documents in the index, and finds the arrival
// time of the oldest in review.
func CountReviewBacklog(index interface {
	Overview(now time.Time) (doc.Overview, error)
	List(q doc.Query) (doc.List, error)
}) (out ReviewBacklog, err error) {
	o, err := index.Overview(time.Now().UTC())
	if err != nil {
		return out, err
	}
	out.Review, out.Failed = o.ByState[doc.StateReview], o.ByState[doc.StateFailed]
	first, err := index.List(doc.Query{State: doc.StateReview, Order: doc.Oldest, Limit: 1, CountTo: 1})
	if err == nil && len(first.Documents) > 0 {
		out.Oldest = first.Documents[0].ReceivedAt
	}
	return out, err
}

// Problems returns the problems that the health checks report. It leaves out a fault of the external
// system that this task serves, because an alert about that fault could not be delivered through the faulty
// system.
func (t *Task) Problems() []Problem {
	var out []Problem
	for _, p := range t.site.Health().Problems {
		switch c := p.Connection; {
		case c == nil:
			out = append(out, Problem{ID: "alarm/" + p.ID, Name: p.Node, Text: p.Message, Since: p.Since})
		case c.Kind == t.kind && c.Name == t.name:
		case c.Name == c.Kind:
			out = append(out, Problem{ID: p.ID, Kind: c.Kind, Text: c.Text, Since: p.Since})
		default:
			out = append(out, Problem{ID: p.ID, Kind: c.Kind, Name: c.Name, Text: c.Text, Since: p.Since})
		}
	}
	return out
}

// ReviewBacklog returns the current numbers of documents in review and of failed documents.
func (t *Task) ReviewBacklog(ctx context.Context) (ReviewBacklog, error) { return t.site.Waiting(ctx) }
