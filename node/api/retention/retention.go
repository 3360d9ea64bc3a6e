// Package retention serves the page and API routes for retention periods, legal holds and proof of erasure.
package retention

import (
	"bytes"
	"cmp"
	"context"
	"encoding/csv"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/compliance/retention"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/store/owner"
	"github.com/recto-edge/recto/ui"
)

// Pages holds the dependencies of the retention handlers.
type Pages struct {
	// Keeper manages the retention rules and legal holds.
	Keeper *retention.Manager
	Store  *owner.Guard // suspends erasure while legal holds may be missing
	Types  func(ctx context.Context) ([]doc.Type, error)
	// Incomplete returns the documents whose erasure is not complete, with the end of their lock if that is known.
	Incomplete func(ctx context.Context) (map[doc.ID]time.Time, error)
	// Documents lists the documents that match a query and that the caller may see.
	Documents func(ctx context.Context, q doc.Query) (doc.List, error)
	Named     func(by string) string // returns a principal's display name
	// AccountName returns the name that identifies a principal in the proof of erasure.
	AccountName func(by string) string
}

// Outlook is the JSON response with the retention rules, the documents that are due, the legal holds and the
// pending erasures.
type Outlook struct {
	doc.Retention
	Outlook []doc.RetentionForecast `json:"outlook"`
	Holds   []doc.LegalHold         `json:"holds"`
	Waiting []doc.ErasureRequest    `json:"waiting,omitempty"` // awaiting a second person's approval
	// Delayed lists why documents whose period in days has ended are not erased yet.
	Delayed []doc.ErasureDelay `json:"delayed,omitempty"`
	// Suspended is the reason why no document can be erased, if there is one.
	Suspended string `json:"erasure_suspended,omitempty"`
}

// WaiverRequest is the request body for waiving the legal holds that the cluster may lack.
type WaiverRequest struct {
	Reason string `json:"reason"`
}

// HoldRequest is the request body for placing a legal hold on a document.
type HoldRequest struct {
	Reason string `json:"reason"`
}

const (
	pagePath = "/retention"
	apiPath  = "/api/v1/retention"
	holdPath = "/api/v1/documents/:id/hold"
)

// Routes returns the retention page, its forms and the API routes.
func (h Pages) Routes() []api.Route {
	dateParams := []api.Query{{Name: "from", About: "First date of erasure to include (YYYY-MM-DD)."}, {Name: "to", About: "Last date to include (YYYY-MM-DD)."}}
	form := func(path, action, summary string, perm auth.Permission, do func(r *api.Request, values url.Values) error) api.Route {
		return forms.Form{Path: pagePath + path, Action: action, Summary: summary, Perm: perm, Again: h.renderPage, Do: func(r *api.Request, values url.Values) (string, error) {
			return pagePath, do(r, values)
		}}.Route()
	}
	return append(h.previewRoutes(), []api.Route{
		{Method: "GET", Path: apiPath, Perm: auth.Keeping, Summary: "Get the retention policy", Answer: Outlook{}, Handle: h.getRetention},
		{Method: "PUT", Path: apiPath, Perm: auth.Maintain, Action: "keeping.set", Summary: "Set the retention policy", Body: doc.Retention{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			return h.saveRules(r, *r.Input().(*doc.Retention))
		}},
		{Method: "PUT", Path: holdPath, Perm: auth.Erase, Action: "document.hold", Summary: "Place a legal hold on a document", Body: HoldRequest{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			return h.placeHold(r, r.DocumentID(), r.Input().(*HoldRequest).Reason)
		}},
		{Method: "DELETE", Path: holdPath, Perm: auth.Maintain, Action: "document.release", Summary: "Release a legal hold", Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			return h.Keeper.Release(r.Context(), r.DocumentID())
		}},
		{Method: "POST", Path: "/api/v1/retention/waive-holds", Perm: auth.Maintain, Action: "cluster.waive_holds", Summary: "Waive missing legal holds", Body: WaiverRequest{}, Status: http.StatusNoContent, Handle: func(r *api.Request) error {
			return h.waiveHolds(r, r.Input().(*WaiverRequest).Reason)
		}},
		{Method: "GET", Path: apiPath + "/erased", Perm: auth.Keeping, Long: true, Query: dateParams, Summary: "Download proof of erasure", Media: "text/csv", Handle: h.exportErasures},
		{Method: "GET", Path: pagePath, Perm: auth.Keeping, Page: true, Summary: "Show the retention policy", Handle: func(r *api.Request) error { return h.renderPage(r, nil, "") }},
		{Method: "GET", Path: pagePath + "/erased.csv", Perm: auth.Keeping, Page: true, Long: true, Query: dateParams, Summary: "Download proof of erasure", Handle: h.exportErasures},
		{Method: "GET", Path: pagePath + "/find", Perm: auth.Erase, Sees: "document.search", Page: true, Summary: "Find a document for a legal hold", Handle: h.findDocuments},
		h.ruleForm("", "Set a retention period", parseRuleForm),
		h.ruleForm("/country", "Apply a country's retention periods", parseCountryForm),
		form("/two", "keeping.set", "Set two-person approval of erasure", auth.Maintain, h.setTwoPersonForm),
		form("/hold", "document.hold", "Place a legal hold", auth.Erase, func(r *api.Request, values url.Values) error {
			return h.placeHold(r, doc.ID(strings.TrimSpace(values.Get("document"))), values.Get("reason"))
		}),
		form("/waive-holds", "cluster.waive_holds", "Waive missing legal holds", auth.Maintain, func(r *api.Request, values url.Values) error {
			return h.waiveHolds(r, values.Get("reason"))
		}),
		{
			Method: "DELETE", Path: "/api/v1/documents/:id/erasure", Perm: auth.Erase, Action: "document.erase_withdraw", Status: http.StatusNoContent,
			Summary: "Withdraw an erasure that awaits a second person",
			Handle:  func(r *api.Request) error { return h.Keeper.WithdrawErasure(r.Context(), r.DocumentID()) },
		},
		form("/withdraw", "document.erase_withdraw", "Withdraw an erasure", auth.Erase, func(r *api.Request, values url.Values) error {
			return h.Keeper.WithdrawErasure(r.Context(), doc.ID(values.Get("document")))
		}),
		form("/release", "document.release", "Release a legal hold", auth.Maintain, func(r *api.Request, values url.Values) error {
			return h.Keeper.Release(r.Context(), doc.ID(values.Get("document")))
		}),
	}...)
}

// placeHold places a legal hold on a document, and adds its reason to the audit event.
func (h Pages) placeHold(r *api.Request, id doc.ID, reason string) error {
	err := h.Keeper.Hold(r.Context(), id, reason, r.Principal().String())
	if err == nil {
		r.SetAuditDetail(strings.TrimSpace(reason))
	}
	return err
}

// maxWaiverReason is the length, in characters, of the longest reason for a waiver.
const maxWaiverReason = 300

// waiveHolds resumes erasure without the legal holds that the cluster may lack, and adds reason to the audit event.
func (h Pages) waiveHolds(r *api.Request, reason string) error {
	if reason = strings.TrimSpace(reason); reason == "" || utf8.RuneCountInString(reason) > maxWaiverReason {
		return doc.Errorf(doc.Invalid, "give a reason for the waiver, of at most %d characters", maxWaiverReason)
	}
	r.SetAuditDetail(reason)
	return h.Store.Resume(r.Context())
}

// suspension returns the reason why erasure is suspended, or "".
func (h Pages) suspension() string {
	reason, _ := h.Store.Suspension()
	return string(reason)
}

// getRetention responds with the retention rules, due documents, legal holds and pending erasures that the caller
// may see.
func (h Pages) getRetention(r *api.Request) error {
	out := Outlook{Holds: h.Keeper.Holds(r.Context()), Waiting: h.Keeper.PendingErasures(r.Context()), Suspended: h.suspension()}
	var err error
	if out.Retention, err = h.Keeper.Rules(); err != nil {
		return err
	}
	out.Rules = slices.DeleteFunc(out.Rules, func(rule doc.RetentionRule) bool { return !inScope(r, rule.Type) })
	if out.Rules == nil {
		out.Rules = []doc.RetentionRule{}
	}
	if out.Outlook, err = h.visibleOutlook(r); err != nil {
		return err
	}
	if out.Delayed, err = h.Keeper.Delays(r.Context()); err != nil {
		return err
	}
	return r.JSON(out)
}

// inScope reports whether the caller may see the retention rule of a type. The default rule applies to every scope.
func inScope(r *api.Request, typeName string) bool {
	return typeName == "*" || accessscope.FromContext(r.Context()).CoversType(typeName)
}

// visibleOutlook returns the retention forecast for the document types in the caller's access scope.
func (h Pages) visibleOutlook(r *api.Request) ([]doc.RetentionForecast, error) {
	all, err := h.Keeper.Forecast(r.Context())
	return slices.DeleteFunc(all, func(o doc.RetentionForecast) bool { return !inScope(r, o.Type) }), err
}

// updateRules applies fn to the current retention rules and saves them.
func (h Pages) updateRules(r *api.Request, fn func(policy *doc.Retention)) error {
	s, err := h.Keeper.Rules()
	if err != nil {
		return err
	}
	fn(&s)
	return h.saveRules(r, s)
}

// saveRules stores the retention rules and adds a summary of them to the request's audit event. In the summary
// "invoice=8 receipt=7d,erase two", a number is years unless "d" follows, and "two" means that erasures need two-person
// approval.
func (h Pages) saveRules(r *api.Request, policy doc.Retention) error {
	if err := h.Keeper.Set(r.Context(), policy); err != nil {
		return err
	}
	var descriptions []string
	for _, rule := range policy.Rules {
		text := rule.Type + "=" + strconv.Itoa(rule.Years)
		if rule.Days > 0 {
			text = rule.Type + "=" + strconv.Itoa(rule.Days) + "d"
		}
		if rule.Erase {
			text += ",erase"
		}
		descriptions = append(descriptions, text)
	}
	if policy.Two {
		descriptions = append(descriptions, "two")
	}
	r.SetAuditDetail(cmp.Or(strings.Join(descriptions, " "), "none"))
	return nil
}

// setTwoPersonForm turns two-person approval of erasures on or off.
func (h Pages) setTwoPersonForm(r *api.Request, form url.Values) error {
	return h.updateRules(r, func(policy *doc.Retention) { policy.Two = form.Get("two") != "" })
}

// maxCandidates is the most documents that a search for a legal hold shows.
const maxCandidates = 10

// findDocuments renders the retention page with the documents that match the search text, to choose one for a
// legal hold.
func (h Pages) findDocuments(r *api.Request) error {
	q := doc.Query{Text: strings.TrimSpace(r.Query("q")), Limit: maxCandidates}
	list, err := h.Documents(r.Context(), q)
	if err != nil {
		return err
	}
	r.AuditSearch(q, list)
	view := ui.Retention{Search: q.Text, Searched: true, MoreFound: list.Next != ""}
	for _, d := range list.Documents {
		if d.State != doc.StateErased {
			view.Found = append(view.Found, ui.HeldDocument{ID: string(d.ID), Name: d.Name, At: d.ReceivedAt})
		}
	}
	return h.render(r, view)
}

// renderPage renders the retention page, with errorMessage if that is not empty.
func (h Pages) renderPage(r *api.Request, _ url.Values, errorMessage string) error {
	return h.render(r, ui.Retention{Error: errorMessage})
}

// render completes view with the retention rules and legal holds, and renders it.
func (h Pages) render(r *api.Request, view ui.Retention) error {
	view.Frame, view.Admin = r.Frame("settings"), r.Principal().May(auth.Maintain)
	s, err := h.Keeper.Rules()
	if err != nil {
		return err
	}
	view.Two, view.Suspended = s.Two, h.suspension()
	types, err := h.Types(r.Context())
	if err != nil {
		return err
	}
	titles := map[string]string{}
	view.Titles = titles
	for _, t := range types {
		titles[t.Name] = cmp.Or(t.Title, t.Name)
		view.Types = append(view.Types, ui.Option{Value: t.Name, Text: titles[t.Name]})
	}
	view.Types = withRuleTypes(view.Types, s.Rules)
	outlook, err := h.visibleOutlook(r)
	if err != nil {
		return err
	}
	for _, o := range outlook {
		view.Rules = append(view.Rules, ui.RetentionRule{
			Type: o.Type, Title: cmp.Or(titles[o.Type], o.Type), Years: o.Years, Days: o.Days, Erase: o.Erase, Over: o.Over, Next: o.Next, ErasedAt: o.ErasedAt,
			OverTo: o.OverTo.AddDate(0, 0, -1).Format(time.DateOnly), NextFrom: o.OverTo.Format(time.DateOnly), NextTo: o.OverTo.AddDate(1, 0, -1).Format(time.DateOnly),
		})
	}
	if view.Delayed, err = h.Keeper.Delays(r.Context()); err != nil {
		return err
	}
	countries, err := retention.StatutoryRules()
	if err != nil {
		return err
	}
	for _, c := range slices.Sorted(maps.Keys(countries)) {
		view.Countries = append(view.Countries, ui.Option{Value: c})
	}
	for _, hold := range h.Keeper.Holds(r.Context()) {
		name := string(hold.Document)
		if link := r.DocumentLink(hold.Document); link != nil {
			name = cmp.Or(link.Name, name)
		}
		view.Holds = append(view.Holds, ui.HeldDocument{ID: string(hold.Document), Name: name, Reason: hold.Reason, By: h.Named(hold.By), At: hold.At})
	}
	for _, w := range h.Keeper.PendingErasures(r.Context()) {
		view.Waiting = append(view.Waiting, ui.HeldDocument{ID: string(w.Document), Name: cmp.Or(w.Name, string(w.Document)), By: h.Named(w.By), At: w.At})
	}
	return r.Render(ui.PageRetention, view)
}

// exportErasures responds with a CSV file of the documents erased in the requested date range, as proof of
// erasure.
func (h Pages) exportErasures(r *api.Request) error {
	var from, to time.Time
	for _, day := range []struct {
		name string
		into *time.Time
		add  int
	}{{"from", &from, 0}, {"to", &to, 1}} {
		text := r.Query(day.name)
		if text == "" {
			continue
		}
		when, err := time.Parse(time.DateOnly, text)
		if err != nil {
			return doc.Errorf(doc.Invalid, "%q is not a valid date: use the format 2026-11-23", text)
		}
		*day.into = when.AddDate(0, 0, day.add)
	}
	rows, err := h.erasureRows(r.Context(), from, to)
	if err != nil {
		return err
	}
	var out bytes.Buffer
	if err := csv.NewWriter(&out).WriteAll(rows); err != nil {
		return err
	}
	r.SetHeader("Content-Disposition", `attachment; filename="recto-erased.csv"`)
	return r.Send("text/csv; charset=utf-8", out.Bytes())
}

// erasureRows returns the header and the rows of the proof of erasure. The column remains_until exists only if one of
// the erasures is not complete, so the format is unchanged wherever the store retains nothing.
func (h Pages) erasureRows(ctx context.Context, from, to time.Time) ([][]string, error) {
	incomplete, err := h.Incomplete(ctx)
	if err != nil {
		return nil, err
	}
	rows, allComplete := [][]string{{"document", "sha256", "bytes", "received", "erased", "by", "person", "remains_until"}}, true
	err = h.Keeper.ForEachErased(ctx, from, to, func(e doc.Tombstone) error {
		var remains string
		if until, pending := incomplete[e.Document]; pending {
			if remains, allComplete = "unknown", false; !until.IsZero() {
				remains = until.UTC().Format(time.RFC3339)
			}
		}
		rows = append(rows, []string{
			string(e.Document), e.SHA256, strconv.FormatInt(e.Size, 10), e.ReceivedAt.UTC().Format(time.RFC3339), e.ErasedAt.UTC().Format(time.RFC3339),
			api.EscapeFormula(e.By), api.EscapeFormula(h.AccountName(e.By)), remains,
		})
		return nil
	})
	if allComplete {
		for i, row := range rows {
			rows[i] = row[:len(row)-1]
		}
	}
	return rows, err
}
