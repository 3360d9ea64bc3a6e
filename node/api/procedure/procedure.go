// Package procedure generates the procedure documentation (Verfahrensdokumentation) that the German GoBD require:
// a description, for auditors, of how the organisation handles documents. It is derived entirely from the current
// settings.
//
// The documentation only describes the procedure. It does not assess compliance.
package procedure

import (
	"bytes"
	"cmp"
	"context"
	"embed"
	"html/template"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

//go:embed *.html
var templateFS embed.FS

// Site generates the procedure documentation, an HTML file that describes how this installation receives, protects
// and retains documents. Its fields supply the current settings.
type Site struct {
	Auth   *auth.Auth
	Status func(context.Context) (api.NodeStatus, error)
	// Members returns the cluster's nodes.
	Members func(context.Context) (doc.ClusterView, error)
	Types   func(context.Context) ([]doc.Type, error)
	// Keeping returns the retention rules.
	Keeping func() (doc.Retention, error)
	// Holds returns the legal holds.
	Holds       func(context.Context) []doc.LegalHold
	Connections func() []doc.Connection
	// Models returns the LLM providers' settings and status.
	Models func() (doc.LLMStatus, error)
	// Deeds returns the audit events that match a query.
	Deeds func(context.Context, doc.AuditQuery) ([]doc.AuditEvent, bool, error)
	// Companies returns the names of the organisation's own companies.
	Companies func() []string
}

// Languages lists the languages in which the documentation is available. The first is the default.
var Languages = []string{"de", "en"}

// Routes returns the API route and the page route that download the documentation.
func (s Site) Routes() []api.Route {
	language := []api.Query{{Name: "language", About: "Language: de or en. Default: de."}}
	return []api.Route{
		{Method: "GET", Path: "/api/v1/procedure", Perm: auth.Audit, Sees: "audit.view", Long: true, Query: language, Summary: "Get the procedure documentation", Media: "text/html", Handle: s.download},
		{Method: "GET", Path: "/audit/procedure", Perm: auth.Audit, Sees: "audit.view", Page: true, Long: true, Query: language, Summary: "Show the procedure documentation", Handle: s.download},
	}
}

// download sends the procedure documentation as an HTML file in the requested language.
func (s Site) download(r *api.Request) error {
	language := cmp.Or(r.Query("language"), Languages[0])
	if !slices.Contains(Languages, language) {
		return doc.Errorf(doc.Invalid, "language: use %s", strings.Join(Languages, " or "))
	}
	d, err := s.collectData(r.Context(), r.LabelTranslator(language))
	if err != nil {
		return err
	}
	t, err := template.New("").Funcs(template.FuncMap{
		"day": func(t time.Time) string {
			return t.UTC().Format(map[string]string{"de": "02.01.2006", "en": "2 January 2006"}[language])
		},
		"time": func(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") },
		"list": func(all []string) string { return strings.Join(all, ", ") },
	}).ParseFS(templateFS, "frame.html", language+".html")
	if err != nil {
		return err
	}
	var out bytes.Buffer
	if err := t.ExecuteTemplate(&out, "frame", d); err != nil {
		return err
	}
	name := map[string]string{"de": "verfahrensdokumentation", "en": "procedure"}[language]
	r.SetHeader("Content-Disposition", `attachment; filename="`+name+"-"+d.At.Format(time.DateOnly)+`.html"`)
	return r.Send("text/html; charset=utf-8", out.Bytes())
}

// Template data.
type (
	templateData struct {
		// At is when the documentation was generated.
		At        time.Time
		Language  string
		Companies []string
		Status    api.NodeStatus
		Members   []doc.Node
		Types     []typeRetention
		Others    int // default retention period in years; 0: none
		// Two is true if erasures need two-person approval.
		Two bool
		// Holds is the number of legal holds.
		Holds  int
		Roles  []roleEntry
		People []principalEntry
		Keys   []principalEntry
		// Demand is the second-factor policy.
		Demand string
		In     []doc.Connection // sources of documents
		SignOn []doc.Connection
		Out    []doc.Connection // destinations of data
		Daily  []doc.Connection // the destinations that receive backups
		Models []doc.Provider
		// Stopped is true if outbound LLM requests are stopped.
		Stopped bool
		// Backup is the audit event of the last successful backup, if any.
		Backup  *doc.AuditEvent
		Changes []settingChange

		titles map[string]string // type titles by name
	}
	typeRetention struct {
		Title string
		Years int
		Days  int
		Erase bool
		Two   string // threshold amount for two-person approval
	}
	roleEntry      struct{ Name, May string }
	principalEntry struct {
		Name, Role, From string
		// Sees lists the document types and sources in the access scope.
		Sees []string
		// Second is true if the user has a second factor.
		Second bool
		// Until is when the API key expires.
		Until *time.Time
	}
	settingChange struct {
		At         time.Time
		Name, What string
		About      string
	}
)

// Connection kinds by purpose.
var (
	inboundKinds = []string{doc.KindFolder, "folders", doc.KindBucket, "mailbox", "scanner", "station"}
	signOnKinds  = []string{"ldap", "oidc"}
)

const (
	defaultRuleType  = "*"  // type name of the default retention rule
	maxChangesListed = 100  // setting changes in the documentation
	maxEventsScanned = 5000 // audit events searched for those changes
)

// collectData gathers the current settings for the procedure documentation's HTML template. translate returns the
// display text of a word in the reader's language; group is the word's category, such as "action".
func (s Site) collectData(ctx context.Context, translate func(group, word string) string) (data templateData, err error) {
	data.At = time.Now().UTC()
	data.Companies = s.Companies()
	if data.Status, err = s.Status(ctx); err != nil {
		return data, err
	}
	view, err := s.Members(ctx)
	if err != nil {
		return data, err
	}
	data.Members = view.Members
	for _, c := range s.Connections() {
		c.Text, c.Kind = c.Kind, translate("connection_kind", c.Kind)
		switch {
		case slices.Contains(inboundKinds, c.Text):
			data.In = append(data.In, c)
		case slices.Contains(signOnKinds, c.Text):
			data.SignOn = append(data.SignOn, c)
		case c.Text != doc.KindModel:
			data.Out = append(data.Out, c)
			if c.Text == "backups" {
				data.Daily = append(data.Daily, c)
			}
		}
	}
	models, err := s.Models()
	if err != nil {
		return data, err
	}
	data.Stopped = models.Stopped != nil
	for _, p := range models.Settings.Providers {
		if p.On {
			data.Models = append(data.Models, p)
		}
	}
	if err := s.addRetention(ctx, &data, translate); err != nil {
		return data, err
	}
	if err := s.addAccessControl(&data, translate); err != nil {
		return data, err
	}
	return data, s.addRecentChanges(ctx, &data, translate)
}

// addRetention adds the document types with their retention periods, and the number of legal holds, to data.
func (s Site) addRetention(ctx context.Context, data *templateData, translate func(group, word string) string) error {
	rules, err := s.Keeping()
	if err != nil {
		return err
	}
	types, err := s.Types(ctx)
	if err != nil {
		return err
	}
	data.titles = map[string]string{}
	of := map[string]doc.RetentionRule{}
	for _, r := range rules.Rules {
		of[r.Type] = r
	}
	for _, t := range types {
		rule, ok := of[t.Name]
		if !ok {
			rule = of[defaultRuleType]
		}
		data.titles[t.Name] = translate("title", cmp.Or(t.Title, t.Name))
		data.Types = append(data.Types, typeRetention{Title: data.titles[t.Name], Years: rule.Years, Days: rule.Days, Erase: rule.Erase, Two: t.ApprovalLimits()})
	}
	data.Others, data.Two, data.Holds = of[defaultRuleType].Years, rules.Two, len(s.Holds(ctx))
	return nil
}

// addAccessControl adds the roles, users, API keys and second-factor policy to data.
func (s Site) addAccessControl(data *templateData, translate func(group, word string) string) error {
	for _, r := range auth.Roles {
		data.Roles = append(data.Roles, roleEntry{translate("people", "is_"+string(r)), translate("people", "may_"+string(r))})
	}
	scopeNames := func(scope *accessscope.Scope) (out []string) {
		if scope == nil {
			return nil
		}
		if scope.Equal(accessscope.Nobody) {
			return []string{translate("sees", "only_own")}
		}
		for _, t := range scope.Types {
			out = append(out, cmp.Or(data.titles[t], t))
		}
		return append(out, scope.Sources...)
	}
	users, err := s.Auth.ListUsers()
	if err != nil {
		return err
	}
	for _, u := range users {
		data.People = append(data.People, principalEntry{Name: u.Name, Role: translate("people", "is_"+string(u.Role)), From: u.From, Sees: scopeNames(u.Sees), Second: s.Auth.HasTOTP(u.Name) || s.Auth.HasPasskey(u.Name)})
	}
	keys, err := s.Auth.ListKeys()
	if err != nil {
		return err
	}
	for _, k := range keys {
		data.Keys = append(data.Keys, principalEntry{Name: k.Name, Role: translate("people", "is_"+string(k.Role)), Sees: scopeNames(k.Sees), Until: k.ExpiresAt})
	}
	data.Demand = string(s.Auth.MFAPolicy())
	return nil
}

// addRecentChanges adds the last successful backup and the recent setting changes from the audit log to data.
func (s Site) addRecentChanges(ctx context.Context, data *templateData, translate func(group, word string) string) error {
	backups, _, err := s.Deeds(ctx, doc.AuditQuery{Action: "backup", Limit: 20})
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(backups, func(b doc.AuditEvent) bool { return succeeded(b) }); i >= 0 {
		data.Backup = &backups[i]
	}
	deeds, _, err := s.Deeds(ctx, doc.AuditQuery{Limit: maxEventsScanned})
	if err != nil {
		return err
	}
	for _, x := range deeds {
		kind, _, _ := strings.Cut(x.Action, ".")
		if succeeded(x) && !slices.Contains([]string{"document", "session", "audit", "review", "backup"}, kind) && len(data.Changes) < maxChangesListed {
			data.Changes = append(data.Changes, settingChange{At: x.At, Name: x.Name, What: translate("action", x.Action), About: strings.TrimSpace(x.About + " " + x.Detail)})
		}
	}
	return nil
}

// succeeded reports whether an audit event is of a completed action, not of a refused or interrupted one.
func succeeded(event doc.AuditEvent) bool { return event.Status >= 200 && event.Status < 400 }
