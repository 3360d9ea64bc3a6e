package api

import (
	"cmp"
	"context"
	"log/slog"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/gofiber/fiber/v2"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// unnoted are actions that are no deeds: claims come and go by themselves, and a delivery has its own record.
var unnoted = []string{"", "review.claim", "review.free", "document.submit", "document.ask"}

// anyway are actions that are done also while nobody can write them down: without them no admin could find out why,
// or end what leaves.
var anyway = []string{"session.open", "session.close", "session.close_all", "cloud.stop"}

// worksWithoutAuditLog reports whether the request is served even while the audit log is unavailable. A backup is, because the
// last running node of a cluster must be able to save its data, unless the configuration requires every export to be logged first.
func (c *call) worksWithoutAuditLog() bool {
	return slices.Contains(anyway, c.route.action) || c.route.action == "backup" && !c.s.cfg.StrictReads
}

// canTell refuses what would be changed while nobody can write down who did it.
func (c *call) canTell() error {
	if c.s.cfg.CanTell == nil || slices.Contains(unnoted, c.route.action) || c.worksWithoutAuditLog() {
		return nil
	}
	return c.s.cfg.CanTell(c.ctx)
}

// tell writes down who did what. The answer waits for it: what cannot be written is in the log at least.
func (c *call) tell(at time.Time, status int) {
	nobody := c.who.Kind == auth.Anonymous && (c.route.perm != auth.Public || status == fiber.StatusTooManyRequests)
	if c.s.cfg.Deed == nil || nobody && !c.trail.intended {
		return
	}
	for _, d := range c.reads(at, status) {
		if c.s.seen.First(sameRead(d), at) {
			c.tellLater(d)
		}
	}
	if !c.audited() {
		return
	}
	d := c.change(at, status)
	for _, id := range c.documents() {
		if !c.trail.logged[id] {
			d.Document, d.Status = id, cmp.Or(c.refused[id], status)
			c.logOutcome(d)
		}
	}
	c.trail.outcomes.Wait()
}

// change returns the audit event of the request's change, without its document.
func (c *call) change(at time.Time, status int) doc.Deed {
	d := c.deed(at, cmp.Or(c.did, c.route.action), status)
	d.About, d.Detail = c.about, cmp.Or(c.detail, c.role())
	if d.Action == "session.open" && d.About == d.Name { // it went well: the line names them already
		d.About = ""
	}
	for _, name := range c.Route().Params {
		if d.About == "" && name != "id" {
			d.About, _ = c.param(name) // an address that is badly encoded was refused
		}
	}
	if d.About == "" && c.route.perm != auth.Public { // who signs in may have typed a password there
		d.About = c.named()
	}
	return d
}

func (c *call) deed(at time.Time, action string, status int) doc.Deed {
	by := c.who.String()
	return doc.Deed{At: at.UTC(), By: by, Name: c.s.auth.Named(by), Action: action, Status: status, From: c.IP()}
}

// sent gives a text of the JSON body.
func (c *call) sent(field string) string {
	if v := reflect.Indirect(reflect.ValueOf(c.input)); v.Kind() == reflect.Struct {
		if text := v.FieldByName(field); text.IsValid() && text.Kind() == reflect.String {
			return text.String()
		}
	}
	return ""
}

// named gives the name that the body has for what is made: a user, a key, a bucket.
func (c *call) named() string {
	return cmp.Or(c.sent("Name"), c.form.Get("name"), c.form.Get("title"))
}

// role gives the role that the body has for a user or a key.
func (c *call) role() string {
	if role := cmp.Or(c.sent("Role"), c.form.Get("role")); auth.Role(role).Validate() == nil {
		return role
	}
	return ""
}

// signingIn names the account of a sign-in, which the line of one that fails would not. What names no account is left
// out: it may be a password that was typed into the wrong field.
func (c *call) signingIn(name string) { c.about = c.s.auth.UserName(name) }

// halfWay is the action of a right password that opens no session yet: the second factor is missing.
const halfWay = "session.begin"

// searching is what lists see. They leave a line only when somebody looks for words.
const searching = "document.search"

// searched notes what a search found. Its words are left out: they are what documents say, and the journal outlives these.
func (c *call) searched(q doc.Query, list doc.List) {
	if q.Text != "" || q.Vendor != "" {
		c.detail = doc.FoundDetail(list)
	}
}

// looked says whether a read leaves a line: one that was answered, and one that somebody had no right to.
func (c *call) looked(status int) bool {
	switch {
	case c.route.sees == searching:
		return c.detail != ""
	case status == fiber.StatusNotFound:
		if id := c.document(); id.Valid() && sight.Of(c.ctx).Limited() && c.relative(id) == nil {
			_, err := c.s.ports.Documents.Get(sight.Whole(c.ctx), id)
			return err == nil
		}
	}
	return status < fiber.StatusBadRequest || status == fiber.StatusForbidden
}

// documents gives those that a request is about: one, several that were ticked, or the empty ID.
func (c *call) documents() []doc.ID {
	if id := c.document(); id.Valid() {
		return []doc.ID{id}
	}
	var out []doc.ID
	for _, s := range slices.Concat(c.form["id"], c.form["document"]) {
		if id := doc.ID(strings.TrimSpace(s)); id.Valid() && !slices.Contains(out, id) {
			out = append(out, id)
		}
	}
	if len(out) == 0 || len(out) > mostTicked {
		out = []doc.ID{""}
	}
	return out
}

// mostTicked is how many documents a form may name: with more, nothing is done to any.
const mostTicked = 500

// tellTime is how long an answer waits at most until it is written down who did what.
const tellTime = 5 * time.Second

// reads gives who saw, downloaded or exported what by this request.
func (c *call) reads(at time.Time, status int) (out []doc.Deed) {
	add := func(d doc.Deed, ids []doc.ID) {
		d.From, d.Detail = strings.Clone(d.From), c.detail // they outlive the request
		for _, id := range ids {
			d := d
			if d.Document = doc.ID(strings.Clone(string(id))); id == "" && d.Action != searching { // several as a file
				d.About = c.chosen()
			}
			d.Status = cmp.Or(c.refused[id], d.Status)
			out = append(out, d)
		}
	}
	if c.route.sees != "" && c.looked(status) {
		add(c.deed(at, c.readAction(), status), c.documents())
	}
	if len(c.saw) > 0 {
		add(c.deed(at, "document.view", fiber.StatusOK), c.saw)
	}
	return out
}

// sameRead is what reads have in common that need one line together.
func sameRead(d doc.Deed) string {
	return strings.Join([]string{d.By, d.Action, string(d.Document), d.About, d.Detail, strconv.FormatBool(d.Status < fiber.StatusBadRequest)}, "\n")
}

// tellFirst writes down what an answer shows before it leaves, where a site asks for that, and takes the answer back when it cannot.
func (c *call) tellFirst() error {
	if !c.s.cfg.StrictReads || c.s.cfg.Deed == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(c.ctx, tellTime)
	defer cancel()
	reads := c.reads(time.Now(), c.Response().StatusCode())
	errs := make([]error, len(reads))
	var told sync.WaitGroup
	for i, d := range reads {
		if !c.s.seen.Has(sameRead(d), d.At) {
			told.Go(func() {
				if errs[i] = c.s.cfg.Deed(ctx, d); errs[i] == nil {
					c.s.seen.First(sameRead(d), d.At)
				}
			})
		}
	}
	told.Wait()
	if err := cmp.Or(errs...); err != nil {
		c.saw, c.detail = nil, ""
		c.Response().Header.Del(fiber.HeaderContentDisposition)
		c.Response().Header.Del(fiber.HeaderETag)
		c.Set(fiber.HeaderCacheControl, "no-store")
		return &doc.Error{Code: doc.Unavailable, Message: "the audit log cannot be written now, so no document is shown: run recto doctor", Err: err}
	}
	return nil
}

// tellLater writes down a read after its answer: documents can be read also while nothing can be written.
func (c *call) tellLater(d doc.Deed) {
	log, id := c.s.log, c.id
	c.s.streams.Add(1)
	go func() { // ends after seenTime at the latest; Shutdown waits for it
		defer c.s.streams.Done()
		ctx, cancel := context.WithTimeout(context.Background(), seenTime)
		defer cancel()
		if err := c.s.cfg.Deed(ctx, d); err != nil {
			log.Error("who saw this is in this log only", slog.String("request_id", id), slog.String("by", d.By), slog.String("action", d.Action), slog.String("document", string(d.Document)), slog.Any("error", err))
		}
	}()
}

// seenTime bounds the writing of such a line.
const seenTime = 20 * time.Second

// mostChosen bounds what a line says of the documents in a file.
const mostChosen = 300

// chosen says which documents a file holds: the filters, or else what the path names.
func (c *call) chosen() string {
	out := string(c.Request().URI().QueryString())
	if params := c.Route().Params; out == "" && len(params) > 0 {
		out = c.Params(params[0])
	}
	return strings.Clone(out[:min(len(out), mostChosen)])
}
