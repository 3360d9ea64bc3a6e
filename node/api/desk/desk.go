// Package desk is the door to the review workplace: its pages, and the routes by
// which documents are claimed, rejected, handed on and opened again.
//
// It owns what a person sees of a document that waits for a look: which values are to
// be checked, in which order, why, and with which part of the page beside them. It
// guarantees that every page works as a plain form too. It decides nothing about
// documents: that is package review's.
package desk

import (
	"context"
	"errors"
	"strconv"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review"
)

// Content is the way to what stands on pages.
type Content interface {
	Page(ctx context.Context, id doc.ID, n int) (doc.Page, error)
}

// People is the way to those to whom a document can be handed on.
type People interface {
	ListUsers() ([]auth.User, error)
}

// Workplace is what the pages and routes need.
type Workplace struct {
	Desk    *review.Desk
	Content Content
	People  People // may be nil
	Books   Books  // may be nil
}

// The bodies and answers of the routes.
type (
	// ClaimRequest asks for the next documents to look at.
	ClaimRequest struct {
		Type string `json:"type,omitempty"`
		Mine bool   `json:"mine,omitempty"` // only those that were handed on to who asks
		// Sample asks for accepted documents that were chosen at random.
		Sample bool     `json:"sample,omitempty"`
		N      int      `json:"n,omitempty"`    // 1 to 3; 0: 1
		Skip   []doc.ID `json:"skip,omitempty"` // that who asks has done with
	}
	// Change names what a person looked at.
	Change struct {
		Revision uint64 `json:"revision,omitempty"` // 409 when there is a newer one
		Once     string `json:"once,omitempty"`     // names the request: sent again, it gets the first answer
	}
	// Rejection says why a document is of no use.
	Rejection struct {
		Change
		Reason string `json:"reason"` // unreadable, incomplete, duplicate, not_ours or other
		Note   string `json:"note,omitempty"`
	}
	// Cutting says into which documents the pages of a file fall.
	Cutting struct {
		Change
		Documents []doc.SplitDocument `json:"documents,omitempty"` // one with all pages: the file is one document
		Undo      bool                `json:"undo,omitempty"`      // as it was before it was cut last
	}
	// Assigning hands a document on.
	Assigning struct {
		Change
		To   string `json:"to"` // a user or a role; "": to nobody, it is everybody's again
		Note string `json:"note,omitempty"`
	}
)

// Routes are the pages and routes of the workplace.
func Routes(w Workplace) []api.Route {
	const base = "/api/v1/documents/:id"
	only := []api.Query{{Name: "type", About: "only documents of this type"}, {Name: "mine", About: "only what was handed on to who asks", Schema: openapi3.NewBoolSchema()}, {Name: "sample", About: "accepted documents that were chosen at random", Schema: openapi3.NewBoolSchema()}}
	return append(append(w.bookRoutes(), w.tagRoutes()...), []api.Route{
		{Method: "POST", Path: "/api/v1/review/claims", Perm: auth.Review, Action: "review.claim", Summary: "the next documents to look at, most urgent first, kept from others for five minutes", Body: ClaimRequest{}, Answer: []review.Claim{}, Handle: w.claims},
		{Method: "PUT", Path: base + "/claim", Perm: auth.Review, Action: "review.claim", Summary: "keep a document from others for five minutes more; 409 names who has it", Answer: review.Claim{}, Handle: w.hold},
		{Method: "DELETE", Path: base + "/claim", Perm: auth.Review, Action: "review.free", Summary: "give a document back to the queue", Status: 204, Handle: w.free},
		{Method: "POST", Path: base + "/reject", Perm: auth.Review, Action: "document.reject", Summary: "end the work on a document that is of no use, with the reason its sender hears", Body: Rejection{}, Answer: doc.Record{}, Handle: w.reject},
		{Method: "POST", Path: base + "/assign", Perm: auth.Review, Action: "document.assign", Summary: "hand a document that waits for a look on to somebody", Body: Assigning{}, Answer: doc.Record{}, Handle: w.assign},
		{Method: "POST", Path: base + "/reopen", Perm: auth.Review, Action: "document.reopen", Summary: "take back the last approval or rejection, and what it taught", Body: Change{}, Answer: doc.Record{}, Handle: w.reopen},
		{Method: "POST", Path: base + "/parts", Perm: auth.Review, Action: "document.cut", Summary: "say into which documents the pages of a file fall, or take that back", Body: Cutting{}, Answer: doc.Record{}, Handle: w.cut},
		{Method: "GET", Path: base + "/learned", Perm: auth.Review, Sees: "document.view", Summary: "what the last review of a document taught, for a while after it", Answer: Learned{}, Handle: w.learned},
		{Method: "GET", Path: "/review", Perm: auth.Review, Page: true, Summary: "what waits for a look", Query: only, Handle: w.queuePage},
		{Method: "POST", Path: "/review", Perm: auth.Review, Page: true, Action: "review.claim", Summary: "the next document to look at", Handle: w.start},
		{Method: "GET", Path: "/review/:id", Perm: auth.Review, Sees: "document.view", Prefetch: true, Page: true, Summary: "check one document", Query: only, Handle: w.reviewPage},
		{Method: "GET", Path: "/review/:id/pages", Perm: auth.Review, Sees: "document.view", Page: true, Summary: "cut a file into documents, or join them", Query: only, Handle: w.stack},
		{Method: "POST", Path: "/review/:id/pages", Perm: auth.Review, Page: true, Action: "document.cut", Summary: "cut a file into documents, or take that back", Handle: w.cutForm},
		{Method: "POST", Path: "/review/:id", Perm: auth.Review, Page: true, Action: "document.review", Summary: "approve, reject or hand on, and go to the next document", Handle: w.form},
	}...)
}

func who(r *api.Request) review.Who {
	p := r.Who()
	return review.Who{Name: p.Name, Role: string(p.Role), By: p.String()}
}

func (w Workplace) claims(r *api.Request) error {
	in := r.Input().(*ClaimRequest)
	if in.N < 0 || in.N > 3 {
		return doc.Errorf(doc.Invalid, "n: ask for 1 to 3 documents at a time")
	}
	out, err := w.Desk.Next(r.Context(), who(r), review.Wish{Type: in.Type, Mine: in.Mine, Sample: in.Sample, Skip: in.Skip}, max(in.N, 1))
	if err != nil {
		return err
	}
	return r.JSON(out)
}

func (w Workplace) hold(r *api.Request) error {
	if _, err := w.Desk.Records.Get(r.Context(), r.Document()); err != nil {
		return err
	}
	c, err := w.Desk.Hold(r.Context(), r.Document(), who(r))
	if err != nil {
		return err
	}
	return r.JSON(c)
}

func (w Workplace) free(r *api.Request) error {
	if _, err := w.Desk.Records.Get(r.Context(), r.Document()); err != nil {
		return err
	}
	w.Desk.Free(r.Context(), r.Document(), who(r))
	return nil
}

func (c Change) move(r *api.Request) review.Move {
	return review.Move{Revision: c.Revision, Once: c.Once, By: r.Who().String()}
}

func (w Workplace) reject(r *api.Request) error {
	in := r.Input().(*Rejection)
	return w.answer(r, func() (doc.Record, error) {
		return w.Desk.Reject(r.Context(), r.Document(), in.move(r), in.Reason, in.Note)
	})
}

func (w Workplace) assign(r *api.Request) error {
	in := r.Input().(*Assigning)
	return w.answer(r, func() (doc.Record, error) {
		return w.Desk.Assign(r.Context(), r.Document(), in.move(r), in.To, in.Note)
	})
}

func (w Workplace) reopen(r *api.Request) error {
	in := r.Input().(*Change)
	return w.answer(r, func() (doc.Record, error) { return w.Desk.Reopen(r.Context(), r.Document(), in.move(r)) })
}

// answer gives what a change made. Who has decided works on it no more.
func (w Workplace) answer(r *api.Request, change func() (doc.Record, error)) error {
	rec, err := change()
	if err != nil {
		return err
	}
	w.Desk.Free(r.Context(), rec.ID, who(r))
	r.SetHeader("ETag", strconv.Quote(strconv.FormatUint(rec.Revision, 10)))
	return r.JSON(rec)
}

// person gives the name of who is named in a record.
func person(by string) string {
	if _, name, ok := strings.Cut(by, ":"); ok {
		return name
	}
	return by
}

var errNowhere = errors.New("there is no document at this address")
