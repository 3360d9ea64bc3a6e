package ui

import (
	"slices"
	"strings"
)

// Names of the settings pages that belong to no other group of pages.
const (
	PageSettings = "settings"
	PageCompany  = "company"
	PageApproval = "approval"
)

// settingsEntry is one entry of the settings menu.
type settingsEntry struct {
	group, name, icon string   // group and name are message keys in "menu"
	paths             []string // the entry's page, then other URL prefixes that belong to the entry
	visible           func(Frame) bool
}

// settingsEntries is the settings menu, in the order in which it is shown.
var settingsEntries = []settingsEntry{
	{"organisation", "company", "company", []string{"/settings/company", "/suppliers/us"}, Frame.editsCompanies},
	{"organisation", "approval", "approval", []string{"/settings/approval"}, func(f Frame) bool { return f.May.EditTypes }},
	{"organisation", "deadlines", "calendar", []string{"/settings/deadlines"}, Frame.connects},
	{"organisation", "lists", "database", []string{"/settings/lists"}, func(f Frame) bool { return f.May.EditTypes }},
	{"organisation", "payments", "words", []string{"/settings/payments"}, func(f Frame) bool { return f.connects() && f.HasInvoices() }},
	{"organisation", "languages", "scan", []string{"/settings/languages"}, Frame.connects},
	{"access", "users", "people", []string{"/people"}, func(f Frame) bool { return f.May.People }},
	{"access", "sign_on", "lock", []string{"/settings/sign-on"}, Frame.connects},
	{"access", "keys", "key", []string{"/keys"}, func(f Frame) bool { return f.May.People }},
	{"integrations", "inputs", "inbox", []string{"/settings/inputs"}, Frame.connects},
	{"integrations", "outputs", "connect", []string{"/settings/outputs", "/export-templates"}, Frame.connects},
	{"integrations", "models", "words", []string{"/cloud"}, Frame.connects},
	{"data", "retention", "calendar", []string{"/retention"}, func(f Frame) bool { return f.May.Erase || f.May.Audit }},
	{"data", "audit", "history", []string{"/audit"}, func(f Frame) bool { return f.May.Audit }},
	{"system", "status", "status", []string{"/status", "/cluster"}, func(f Frame) bool { return f.May.Status }},
	{"personal", "account", "person", []string{"/account"}, func(Frame) bool { return true }},
}

// editsCompanies reports whether the organisation's companies matter, and the user may change them.
func (f Frame) editsCompanies() bool { return f.May.Suppliers && !f.Scope.Limited && f.HasInvoices() }

// operates reports whether the user runs the installation, as opposed to only working with its documents.
func (f Frame) operates() bool { return f.Role == "admin" || f.Role == "operator" }

// connects reports whether the user may configure connections.
func (f Frame) connects() bool { return f.May.Connect }

// MenuGroup is a titled group of links in the settings menu.
type MenuGroup struct {
	Name  string
	Links []MenuLink
}

// MenuLink is a link in the settings menu.
type MenuLink struct {
	Name, Icon, Path string
	Current          bool // the page that is shown belongs to this link
	Problems         int  // number of failing connections or critical alarms
}

// hasPathPrefix reports whether path is prefix or lies below it.
func hasPathPrefix(path, prefix string) bool {
	return path == prefix || strings.HasPrefix(path, prefix+"/")
}

// settingsEntryOf returns the name of the menu entry with the longest prefix of path, or "" if there is none.
func settingsEntryOf(path string) string {
	name, longest := "", 0
	for _, e := range settingsEntries {
		for _, prefix := range e.paths {
			if len(prefix) > longest && hasPathPrefix(path, prefix) {
				name, longest = e.name, len(prefix)
			}
		}
	}
	return name
}

// InSettings reports whether the page is shown beside the settings menu.
func (f Frame) InSettings() bool {
	return f.User != "" && f.May.Status && (f.Path == "/settings" || settingsEntryOf(f.Path) != "")
}

// SettingsMenu returns the entries of the settings menu that the user's role can use.
func (f Frame) SettingsMenu() []MenuGroup {
	var groups []MenuGroup
	current := settingsEntryOf(f.Path)
	for _, e := range settingsEntries {
		if !e.visible(f) {
			continue
		}
		if len(groups) == 0 || groups[len(groups)-1].Name != e.group {
			groups = append(groups, MenuGroup{Name: e.group})
		}
		last := &groups[len(groups)-1]
		last.Links = append(last.Links, MenuLink{Name: e.name, Icon: e.icon, Path: e.paths[0], Current: e.name == current, Problems: f.problemsOf(e.name)})
	}
	return groups
}

// problemsOf returns the number of problems that the named menu entry leads to.
func (f Frame) problemsOf(entry string) int {
	n := 0
	for _, p := range f.Health.Problems {
		if p.Entry == entry || p.Entry == "" && p.Critical && entry == "status" && f.May.Cluster && f.operates() {
			n++
		}
	}
	return n
}

// SettingsPath returns the URL path of the named entry of the settings menu, or else that of the settings overview.
func SettingsPath(entry string) string {
	for _, e := range settingsEntries {
		if e.name == entry {
			return e.paths[0]
		}
	}
	return "/settings"
}

// Problems returns the number of problems on the settings pages that the user can open.
func (f Frame) Problems() int {
	n := 0
	for _, e := range settingsEntries {
		if e.visible(f) {
			n += f.problemsOf(e.name)
		}
	}
	return n
}

// Settings is the data of the settings overview page.
type Settings struct {
	Frame
	Models    []Connection // the language models
	Checklist Checklist    // for admins
}

// ModelsRunning reports whether a language model is enabled and not stopped.
func (s Settings) ModelsRunning() bool {
	return slices.ContainsFunc(s.Models, func(c Connection) bool { return !c.Paused() })
}

// Company is the data of the page that edits the organisation's own companies.
type Company struct {
	Frame
	Error    string
	List     []Party
	Proposed *Party // a company that appears to be the organisation's own; nil: none
	Senders  int    // number of senders whose documents name Proposed
	New      Party  // values of the form that adds a company
	Rejected *Party // the company whose form caused Error; nil: none
	Buyers   []RememberedBuyer
}
