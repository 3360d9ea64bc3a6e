package mailbox

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"

	"github.com/recto-edge/recto/node/connect"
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

// graphFolder is a source that is reached by Microsoft Graph.
type graphFolder struct {
	*graph
	task     *connect.Task
	from, to string // folder IDs; to is empty if messages stay
}

// followGraph works for a mailbox until ctx ends.
func (m Mailbox) followGraph(ctx context.Context, t *connect.Task, at *place) error {
	g, err := m.graph(at)
	if err != nil {
		return err
	}
	defer g.client.CloseIdleConnections()
	f := &graphFolder{graph: g, task: t}
	f.from, err = g.folder(ctx, m.folder(), false)
	if err == nil && m.Move != "" {
		f.to, err = g.folder(ctx, m.Move, true)
	}
	if err != nil {
		return cmp.Or(ctx.Err(), g.explained(err))
	}
	return (&importer{task: t, state: at, source: f}).run(ctx)
}

func (g *graphFolder) folderURL() string { return g.user() + "/mailFolders/" + url.PathEscape(g.from) }

func (g *graphFolder) messageURL(id string) string {
	return g.user() + "/messages/" + url.PathEscape(id)
}

func (g *graphFolder) check(ctx context.Context) error {
	return g.call(ctx, http.MethodGet, g.folderURL()+"/messages/delta?$select=categories", nil, nil)
}

func (g *graphFolder) explain(err error) error { return g.explained(err) }

func (g *graphFolder) listNew(ctx context.Context, handle func(message) error) error {
	for _, id := range slices.Clone(g.at.Taken) { // the work ended between importing and marking
		if err := handle(message{ID: id, Imported: true}); err != nil {
			return err
		}
		g.clearTaken(ctx, id) // marked, or on the retry list
	}
	first := g.folderURL() + "/messages/delta?$select=categories"
	if g.m.filter() != "" {
		first += ",from,subject"
	}
	if g.at.Folder != first {
		g.at.Folder, g.at.Delta = first, ""
	}
	var roundOver error // later pages are still read, for removals that make room on the retry list
	for link := cmp.Or(g.at.Delta, first); ; {
		var page struct {
			Value []change `json:"value"`
			Next  string   `json:"@odata.nextLink"`
			Delta string   `json:"@odata.deltaLink"`
		}
		err := g.call(ctx, http.MethodGet, link, nil, &page)
		if is(err, http.StatusGone) && link != first { // Microsoft forgot how far we were: the marks say it
			// The full listing has the failed messages that are still in the folder.
			g.at.Failed = slices.DeleteFunc(g.at.Failed, func(msg message) bool { return !msg.Imported })
			g.at.Delta, link = "", first
			continue
		}
		if err == nil {
			err = g.handleChanges(ctx, page.Value, handle)
		}
		if errors.Is(err, errRoundOver) {
			roundOver, handle = err, func(message) error { return nil }
		} else if err != nil {
			return err
		}
		if link = page.Next; link == "" {
			if roundOver == nil && g.at.Delta != page.Delta {
				g.at.Delta = page.Delta
				g.task.Keep(ctx, *g.at)
			}
			return roundOver
		}
	}
}

// handleChanges calls handle for each new message in a page of changes, and takes messages that
// left the folder off the retry list. It returns the first error of handle.
func (g *graphFolder) handleChanges(ctx context.Context, changes []change, handle func(message) error) (err error) {
	for _, x := range changes {
		switch {
		case x.Removed != nil:
			if g.at.forget(x.ID) {
				g.task.Keep(ctx, *g.at)
			}
		case err == nil && !slices.Contains(x.Categories, mark) && g.m.wants(x.From.EmailAddress.Address, x.Subject):
			err = handle(message{ID: x.ID})
		}
	}
	return err
}

// take imports a message, and then moves or marks it. A message that can never be imported is
// flagged and stays.
func (g *graphFolder) take(ctx context.Context, msg *message) error {
	err := g.importAndMark(ctx, msg)
	if err != nil && !is(err, http.StatusNotFound) { // not found: the message was deleted
		return err
	}
	g.clearTaken(ctx, msg.ID)
	return nil
}

func (g *graphFolder) importAndMark(ctx context.Context, msg *message) error {
	if !msg.Imported {
		resp, err := g.ask(ctx, http.MethodGet, g.messageURL(msg.ID)+"/$value", nil)
		if err != nil {
			return err
		}
		rejected, err := g.m.submit(ctx, g.task, resp.Body)
		_ = resp.Body.Close() // only read from
		if err != nil {
			return err
		}
		if rejected {
			return g.markTaken(ctx, msg.ID, flagged())
		}
		msg.Imported, g.at.Taken = true, append(g.at.Taken, msg.ID)
		g.task.Keep(ctx, *g.at)
	}
	if err := g.markTaken(ctx, msg.ID, map[string]any{"isRead": true}); err != nil || g.to == "" {
		return err
	}
	return g.call(ctx, http.MethodPost, g.messageURL(msg.ID)+"/move", map[string]string{"destinationId": g.to}, nil)
}

func (g *graphFolder) clearTaken(ctx context.Context, id string) {
	if i := slices.Index(g.at.Taken, id); i >= 0 {
		g.at.Taken = slices.Delete(g.at.Taken, i, i+1)
		g.task.Keep(ctx, *g.at)
	}
}

// markTaken adds the category mark to a message, and sets the given properties.
func (g *graphFolder) markTaken(ctx context.Context, id string, properties map[string]any) error {
	var x change
	if err := g.call(ctx, http.MethodGet, g.messageURL(id)+"?$select=categories", nil, &x); err != nil {
		return err
	}
	if !slices.Contains(x.Categories, mark) {
		x.Categories = append(x.Categories, mark)
	}
	properties["categories"] = x.Categories
	return g.call(ctx, http.MethodPatch, g.messageURL(id), properties, nil)
}

func flagged() map[string]any {
	return map[string]any{"flag": map[string]string{"flagStatus": "flagged"}}
}

func (g *graphFolder) flag(ctx context.Context, id string) error {
	return g.call(ctx, http.MethodPatch, g.messageURL(id), flagged(), nil)
}

func (g *graphFolder) describe(ctx context.Context, id string) string {
	var x change
	if g.call(ctx, http.MethodGet, g.messageURL(id)+"?$select=from,subject", nil, &x) != nil {
		return ""
	}
	return messageName(x.Subject, x.From.EmailAddress.Address)
}
