// Package procedure writes down how documents are handled on a site, for its auditors: the description of the procedure
// that the German GoBD ask for. All of it comes from the settings that are in force.
//
// It describes and judges nothing: whether a procedure is in order is for others to say.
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
	"github.com/recto-edge/recto/node/doc/sight"
)

//go:embed *.html
var files embed.FS

// Site is where the settings are.
type Site struct {
	Auth        *auth.Auth
	Status      func(context.Context) (api.NodeStatus, error)
	Members     func(context.Context) (doc.ClusterView, error)
	Types       func(context.Context) ([]doc.Type, error)
	Keeping     func() (doc.Keeping, error)
	Holds       func(context.Context) []doc.Hold
	Connections func() []doc.Connection
	Models      func() (doc.CloudStatus, error)
	Deeds       func(context.Context, doc.DeedQuery) ([]doc.Deed, bool, error)
	Companies   func() []string
}

// Languages are those that it is written in.
var Languages = []string{"de", "en"}

// Routes gives the route for programs, and the button's.
func (s Site) Routes() []api.Route {
	language := []api.Query{{Name: "language", About: "de or en; de when left out"}}
	return []api.Route{
		{Method: "GET", Path: "/api/v1/procedure", Perm: auth.Audit, Sees: "audit.view", Long: true, Query: language, Summary: "how documents are handled here, for auditors: from the settings in force, as HTML", Media: "text/html", Handle: s.file},
		{Method: "GET", Path: "/audit/procedure", Perm: auth.Audit, Sees: "audit.view", Page: true, Long: true, Query: language, Summary: "how documents are handled here, for auditors", Handle: s.file},
	}
}

func (s Site) file(r *api.Request) error {
	language := cmp.Or(r.Query("language"), Languages[0])
	if !slices.Contains(Languages, language) {
		return doc.Errorf(doc.Invalid, "language: use %s", strings.Join(Languages, " or "))
	}
	d, err := s.describe(r.Context(), r.Words(language))
	if err != nil {
		return err
	}
	t, err := template.New("").Funcs(template.FuncMap{
		"day": func(t time.Time) string {
			return t.UTC().Format(map[string]string{"de": "02.01.2006", "en": "2 January 2006"}[language])
		},
		"time": func(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") },
		"list": func(all []string) string { return strings.Join(all, ", ") },
	}).ParseFS(files, "frame.html", language+".html")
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

// The description, as the templates have it.
type (
	description struct {
		At        time.Time
		Language  string
		Companies []string
		Status    api.NodeStatus
		Members   []doc.Member
		Types     []kept
		Others    int // years of types without a period of their own; 0: none
		Two       bool
		Holds     int
		Roles     []role
		People    []person
		Keys      []person
		Demand    string
		In        []doc.Connection // by which documents arrive
		SignOn    []doc.Connection
		Out       []doc.Connection // that get something
		Daily     []doc.Connection // of these, those that get backups
		Models    []doc.Provider
		Caps      int
		Stopped   bool
		Backup    *doc.Deed
		Changes   []change

		titles map[string]string // of types, by name
	}
	kept struct {
		Title string
		Years int
		Erase bool
		Two   string // amount from which on two people approve
	}
	role   struct{ Name, May string }
	person struct {
		Name, Role, From string
		Sees             []string
		Second           bool
		Until            *time.Time
	}
	change struct {
		At         time.Time
		Name, What string
		About      string
	}
)

// The kinds of connections, by what they are for.
var (
	arriving = []string{doc.KindFolder, doc.KindBucket, "mailbox", "scanner", "station"}
	signOn   = []string{"ldap", "oidc"}
)

const (
	all         = "*"  // type of the period for all others
	mostChanges = 100  // that are listed
	mostDeeds   = 5000 // that are looked through for them
)

func (s Site) describe(ctx context.Context, word func(group, word string) string) (d description, err error) {
	d.At = time.Now().UTC()
	d.Companies = s.Companies()
	if d.Status, err = s.Status(ctx); err != nil {
		return d, err
	}
	view, err := s.Members(ctx)
	if err != nil {
		return d, err
	}
	d.Members = view.Members
	for _, c := range s.Connections() {
		c.Text, c.Kind = c.Kind, word("connection_kind", c.Kind)
		switch {
		case slices.Contains(arriving, c.Text):
			d.In = append(d.In, c)
		case slices.Contains(signOn, c.Text):
			d.SignOn = append(d.SignOn, c)
		case c.Text != doc.KindModel:
			d.Out = append(d.Out, c)
			if c.Text == "backups" {
				d.Daily = append(d.Daily, c)
			}
		}
	}
	models, err := s.Models()
	if err != nil {
		return d, err
	}
	d.Stopped = models.Stopped != nil
	for _, p := range models.Settings.Providers {
		if p.On {
			d.Models = append(d.Models, p)
		}
	}
	if err := s.keeping(ctx, &d, word); err != nil {
		return d, err
	}
	if err := s.people(&d, word); err != nil {
		return d, err
	}
	return d, s.changes(ctx, &d, word)
}

// keeping adds the document types with their periods.
func (s Site) keeping(ctx context.Context, d *description, word func(group, word string) string) error {
	rules, err := s.Keeping()
	if err != nil {
		return err
	}
	types, err := s.Types(ctx)
	if err != nil {
		return err
	}
	d.titles = map[string]string{}
	of := map[string]doc.KeepRule{}
	for _, r := range rules.Rules {
		of[r.Type] = r
	}
	for _, t := range types {
		rule, ok := of[t.Name]
		if !ok {
			rule = of[all]
		}
		d.titles[t.Name] = word("title", cmp.Or(t.Title, t.Name))
		d.Types = append(d.Types, kept{Title: d.titles[t.Name], Years: rule.Years, Erase: rule.Erase, Two: t.TwoFrom})
	}
	d.Others, d.Two, d.Holds = of[all].Years, rules.Two, len(s.Holds(ctx))
	return nil
}

// people adds who may do what.
func (s Site) people(d *description, word func(group, word string) string) error {
	for _, r := range auth.Roles {
		d.Roles = append(d.Roles, role{word("people", "is_"+string(r)), word("people", "may_"+string(r))})
	}
	sees := func(s *sight.Sight) (out []string) {
		if s == nil {
			return nil
		}
		for _, t := range s.Types {
			out = append(out, cmp.Or(d.titles[t], t))
		}
		return append(out, s.Sources...)
	}
	users, err := s.Auth.ListUsers()
	if err != nil {
		return err
	}
	for _, u := range users {
		d.People = append(d.People, person{Name: u.Name, Role: word("people", "is_"+string(u.Role)), From: u.From, Sees: sees(u.Sees), Second: s.Auth.HasSecond(u.Name) || s.Auth.HasPasskey(u.Name)})
	}
	keys, err := s.Auth.ListKeys()
	if err != nil {
		return err
	}
	for _, k := range keys {
		d.Keys = append(d.Keys, person{Name: k.Name, Role: word("people", "is_"+string(k.Role)), Sees: sees(k.Sees), Until: k.ExpiresAt})
	}
	d.Demand = string(s.Auth.Demand())
	return nil
}

// changes adds the last backup, and which settings were changed lately.
func (s Site) changes(ctx context.Context, d *description, word func(group, word string) string) error {
	backups, _, err := s.Deeds(ctx, doc.DeedQuery{Action: "backup", Limit: 20})
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(backups, func(b doc.Deed) bool { return succeeded(b) }); i >= 0 {
		d.Backup = &backups[i]
	}
	deeds, _, err := s.Deeds(ctx, doc.DeedQuery{Limit: mostDeeds})
	if err != nil {
		return err
	}
	for _, x := range deeds {
		kind, _, _ := strings.Cut(x.Action, ".")
		if succeeded(x) && !slices.Contains([]string{"document", "session", "audit", "review", "backup"}, kind) && len(d.Changes) < mostChanges {
			d.Changes = append(d.Changes, change{At: x.At, Name: x.Name, What: word("action", x.Action), About: strings.TrimSpace(x.About + " " + x.Detail)})
		}
	}
	return nil
}

// succeeded reports whether an audit event is of a completed action, not of a refused or interrupted one.
func succeeded(d doc.Deed) bool { return d.Status >= 200 && d.Status < 400 }
