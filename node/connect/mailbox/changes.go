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

// importedCategory is the Outlook category given to processed messages. It is stored in the mailbox, so no message
// is imported twice even if the local state is lost.
const importedCategory = "Recto"

// messageChange is an entry of a Graph delta query: a message that was added to a folder, changed or removed.
type messageChange struct {
	ID         string   `json:"id"`
	Categories []string `json:"categories"`
	Removed    any      `json:"@removed"`
	Subject    string   `json:"subject"` // Subject and From are requested only with a filter
	From       struct {
		EmailAddress struct {
			Address string `json:"address"`
		} `json:"emailAddress"`
	} `json:"from"`
}

// graphFolder is a message source backed by a Microsoft Graph mail folder.
type graphFolder struct {
	*graphClient
	task     *connect.Task
	from, to string // folder IDs; to is empty if messages stay
}

// followGraph imports mail through Microsoft Graph until ctx is cancelled or an error occurs. progress is the
// mailbox's saved import state.
func (m Mailbox) followGraph(ctx context.Context, t *connect.Task, progress *importState) error {
	g, err := m.newGraphClient(progress)
	if err != nil {
		return err
	}
	defer g.client.CloseIdleConnections()
	f := &graphFolder{graphClient: g, task: t}
	f.from, err = g.resolveFolder(ctx, m.folderName(), false)
	if err == nil && m.Move != "" {
		f.to, err = g.resolveFolder(ctx, m.Move, true)
	}
	if err != nil {
		return cmp.Or(ctx.Err(), g.explainGraphError(err))
	}
	return (&importer{task: t, state: progress, source: f}).run(ctx)
}

// folderURL returns the Microsoft Graph URL of the mail folder that is imported.
func (g *graphFolder) folderURL() string {
	return g.userURL() + "/mailFolders/" + url.PathEscape(g.from)
}

// messageURL returns the Microsoft Graph URL of the message with the given ID.
func (g *graphFolder) messageURL(id string) string {
	return g.userURL() + "/messages/" + url.PathEscape(id)
}

// check verifies that the folder's changes can be queried.
func (g *graphFolder) check(ctx context.Context) error {
	return g.doJSON(ctx, http.MethodGet, g.folderURL()+"/messages/delta?$select=categories", nil, nil)
}

// explain converts a Graph error to a doc.Cause with advice for the administrator.
func (g *graphFolder) explain(err error) error { return g.explainGraphError(err) }

// listNew calls handle for each message in the mail folder that has not been imported yet. It asks Microsoft Graph
// only for the changes since the previous call (a delta query), using the link saved then.
func (g *graphFolder) listNew(ctx context.Context, handle func(message) error) error {
	for _, id := range slices.Clone(g.progress.Taken) { // interrupted between importing and marking
		if err := handle(message{ID: id, Imported: true}); err != nil {
			return err
		}
		g.clearTaken(ctx, id) // marked, or on the retry list
	}
	first := g.folderURL() + "/messages/delta?$select=categories"
	if g.m.filterKey() != "" {
		first += ",from,subject"
	}
	if g.progress.Folder != first {
		g.progress.Folder, g.progress.Delta = first, ""
	}
	var roundOver error // later pages are still read, for removals that make room on the retry list
	for link := cmp.Or(g.progress.Delta, first); ; {
		var page struct {
			Value []messageChange `json:"value"`
			Next  string          `json:"@odata.nextLink"`
			Delta string          `json:"@odata.deltaLink"`
		}
		err := g.doJSON(ctx, http.MethodGet, link, nil, &page)
		if hasStatus(err, http.StatusGone) && link != first { // the delta link expired: list everything and rely on the category
			// The full listing has the failed messages that are still in the folder.
			g.progress.Failed = slices.DeleteFunc(g.progress.Failed, func(msg message) bool { return !msg.Imported })
			g.progress.Delta, link = "", first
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
			if roundOver == nil && g.progress.Delta != page.Delta {
				g.progress.Delta = page.Delta
				g.task.SaveState(ctx, *g.progress)
			}
			return roundOver
		}
	}
}

// handleChanges processes one page of changes to a mail folder, as reported by Microsoft Graph. It calls handle
// for each new message that matches the sender and subject filter. Messages that have left the folder are removed
// from the list of imports to retry. It returns the first error from handle.
func (g *graphFolder) handleChanges(ctx context.Context, changes []messageChange, handle func(message) error) (err error) {
	for _, x := range changes {
		switch {
		case x.Removed != nil:
			if g.progress.forget(x.ID) {
				g.task.SaveState(ctx, *g.progress)
			}
		case err == nil && !slices.Contains(x.Categories, importedCategory) && g.m.matchesFilter(x.From.EmailAddress.Address, x.Subject):
			err = handle(message{ID: x.ID})
		}
	}
	return err
}

// take imports the e-mail msg through Microsoft Graph, and then moves it or marks it as read in the mailbox. A
// message that can never be imported is flagged and left in place. A message that no longer exists is not an
// error.
func (g *graphFolder) take(ctx context.Context, msg *message) error {
	err := g.importAndMark(ctx, msg)
	if err != nil && !hasStatus(err, http.StatusNotFound) { // not found: the message was deleted
		return err
	}
	g.clearTaken(ctx, msg.ID)
	return nil
}

// importAndMark downloads and submits a message unless it is already imported, then marks it as read and moves it
// if configured. A rejected message is flagged instead.
func (g *graphFolder) importAndMark(ctx context.Context, msg *message) error {
	if !msg.Imported {
		resp, err := g.doWithRetry(ctx, http.MethodGet, g.messageURL(msg.ID)+"/$value", nil)
		if err != nil {
			return err
		}
		rejected, err := g.m.submit(ctx, g.task, resp.Body)
		_ = resp.Body.Close() // only read from
		if err != nil {
			return err
		}
		if rejected {
			return g.markTaken(ctx, msg.ID, flaggedProperties())
		}
		msg.Imported, g.progress.Taken = true, append(g.progress.Taken, msg.ID)
		g.task.SaveState(ctx, *g.progress)
	}
	if err := g.markTaken(ctx, msg.ID, map[string]any{"isRead": true}); err != nil || g.to == "" {
		return err
	}
	return g.doJSON(ctx, http.MethodPost, g.messageURL(msg.ID)+"/move", map[string]string{"destinationId": g.to}, nil)
}

// clearTaken records that the mailbox itself now shows the message id as imported. It removes id from the saved
// list of messages that were imported but still had to be marked in the mailbox.
func (g *graphFolder) clearTaken(ctx context.Context, id string) {
	if i := slices.Index(g.progress.Taken, id); i >= 0 {
		g.progress.Taken = slices.Delete(g.progress.Taken, i, i+1)
		g.task.SaveState(ctx, *g.progress)
	}
}

// markTaken marks the message id as processed in the mailbox, by adding the Outlook category "Recto". properties
// holds further Microsoft Graph message properties to set in the same request, by name.
func (g *graphFolder) markTaken(ctx context.Context, id string, properties map[string]any) error {
	var x messageChange
	if err := g.doJSON(ctx, http.MethodGet, g.messageURL(id)+"?$select=categories", nil, &x); err != nil {
		return err
	}
	if !slices.Contains(x.Categories, importedCategory) {
		x.Categories = append(x.Categories, importedCategory)
	}
	properties["categories"] = x.Categories
	return g.doJSON(ctx, http.MethodPatch, g.messageURL(id), properties, nil)
}

// flaggedProperties returns the Graph message properties that set the follow-up flag.
func flaggedProperties() map[string]any {
	return map[string]any{"flag": map[string]string{"flagStatus": "flagged"}}
}

// flag sets the follow-up flag on a message.
func (g *graphFolder) flag(ctx context.Context, id string) error {
	return g.doJSON(ctx, http.MethodPatch, g.messageURL(id), flaggedProperties(), nil)
}

// describe returns a display name for a message from its subject and sender, or "" if the lookup fails.
func (g *graphFolder) describe(ctx context.Context, id string) string {
	var x messageChange
	if g.doJSON(ctx, http.MethodGet, g.messageURL(id)+"?$select=from,subject", nil, &x) != nil {
		return ""
	}
	return messageName(x.Subject, x.From.EmailAddress.Address)
}
