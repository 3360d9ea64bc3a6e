package mailbox

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"slices"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// mark is the category that messages have in Outlook which were taken. It is kept there, so that none is taken twice even when
// nobody here remembers.
const mark = "Recto"

// change is a message that was added to a folder, or changed in it.
type change struct {
	ID         string   `json:"id"`
	Categories []string `json:"categories"`
	Removed    any      `json:"@removed"`
	Subject    string   `json:"subject"` // this and From: only where there is a filter
	From       struct {
		EmailAddress struct {
			Address string `json:"address"`
		} `json:"emailAddress"`
	} `json:"from"`
}

// followGraph works for a mailbox until ctx ends.
func (m Mailbox) followGraph(ctx context.Context, t *connect.Task, at *place) error {
	g, err := m.graph(at)
	if err != nil {
		return err
	}
	defer g.client.CloseIdleConnections()
	from, err := g.folder(ctx, m.folder(), false)
	to := ""
	if err == nil && m.Move != "" {
		to, err = g.folder(ctx, m.Move, true)
	}
	for err == nil && ctx.Err() == nil {
		if err = g.fetch(ctx, t, from, to); err == nil {
			t.Works(ctx)
			background.Pause(ctx, period)
		}
	}
	return cmp.Or(ctx.Err(), g.explained(err))
}

// fetch takes all messages that came since the last call.
func (g *graph) fetch(ctx context.Context, t *connect.Task, from, to string) error {
	for _, id := range slices.Clone(g.at.Taken) { // the work ended between the two
		x := change{ID: id}
		err := g.call(ctx, http.MethodGet, g.user()+"/messages/"+url.PathEscape(id)+"?$select=categories", nil, &x)
		if err == nil || is(err, http.StatusNotFound) {
			err = g.settle(ctx, t, x, to)
		}
		if err != nil {
			return err
		}
	}
	first := g.user() + "/mailFolders/" + url.PathEscape(from) + "/messages/delta?$select=categories"
	if g.m.filter() != "" {
		first += ",from,subject"
	}
	if g.at.Folder != first {
		g.at.Folder, g.at.Delta = first, ""
	}
	for link := cmp.Or(g.at.Delta, first); ; {
		var page struct {
			Value []change `json:"value"`
			Next  string   `json:"@odata.nextLink"`
			Delta string   `json:"@odata.deltaLink"`
		}
		err := g.call(ctx, http.MethodGet, link, nil, &page)
		if is(err, http.StatusGone) && link != first { // Microsoft forgot how far we were: the marks say it
			g.at.Delta, link = "", first
			continue
		}
		if err != nil {
			return err
		}
		for _, x := range page.Value {
			if x.Removed == nil && !slices.Contains(x.Categories, mark) && g.m.wants(x.From.EmailAddress.Address, x.Subject) {
				if err := g.take(ctx, t, x, to); err != nil {
					return err
				}
			}
		}
		if link = page.Next; link == "" {
			if g.at.Delta != page.Delta {
				g.at.Delta = page.Delta
				t.Keep(ctx, *g.at)
			}
			return nil
		}
	}
}

// take makes a document of a message, and then moves or marks it. One that can never be taken is flagged, and stays.
func (g *graph) take(ctx context.Context, t *connect.Task, x change, to string) error {
	resp, err := g.ask(ctx, http.MethodGet, g.user()+"/messages/"+url.PathEscape(x.ID)+"/$value", nil)
	if is(err, http.StatusNotFound) {
		return nil // somebody removed it
	}
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	name, whole, err := connect.Message(resp.Body)
	if err == nil {
		_, err = t.Take(ctx, whole, doc.Delivery{Name: name, Channel: "email", Type: g.m.Type})
	}
	if code := doc.CodeOf(err); code == doc.Invalid || code == doc.TooLarge || code == doc.Conflict {
		t.Skipped(g.m.folder(), err)
		return g.change(ctx, x, map[string]any{"flag": map[string]string{"flagStatus": "flagged"}})
	}
	if err != nil {
		return err
	}
	g.at.Taken = append(g.at.Taken, x.ID)
	t.Keep(ctx, *g.at)
	return g.settle(ctx, t, x, to)
}

// settle moves or marks a message that is durable here.
func (g *graph) settle(ctx context.Context, t *connect.Task, x change, to string) error {
	err := g.change(ctx, x, map[string]any{"isRead": true})
	if err == nil && to != "" {
		err = g.call(ctx, http.MethodPost, g.user()+"/messages/"+url.PathEscape(x.ID)+"/move", map[string]string{"destinationId": to}, nil)
	}
	if err != nil && !is(err, http.StatusNotFound) { // somebody removed it meanwhile
		return err
	}
	g.at.Taken = slices.DeleteFunc(g.at.Taken, func(id string) bool { return id == x.ID })
	t.Keep(ctx, *g.at)
	return nil
}

// change changes a message, and marks it as taken.
func (g *graph) change(ctx context.Context, x change, with map[string]any) error {
	with["categories"] = append(slices.Clone(x.Categories), mark)
	return g.call(ctx, http.MethodPatch, g.user()+"/messages/"+url.PathEscape(x.ID), with, nil)
}
