package ui

import (
	"io/fs"
	"path"
	"slices"
	"strings"
)

// PanelNamed is the template of the standard panel for connections that have a name and a setting.
const PanelNamed = "named"

// Section is a plug-in for the web UI. A package uses one to add a panel for its own kind of connection to an
// external system.
type Section struct {
	Name string // name of its message group (title, heading, lead, add) and kind of its connections
	Path string // URL path to which its forms are submitted
	Listing
	Adds string // path of a page for adding documents this way, labelled by the message "open"; empty: none
	// Files holds the messages in en.json, de.json and fr.json, and a template for each of the section's own
	// pages.
	Files fs.FS
}

// Listing describes where a kind of connection appears in the settings.
type Listing struct {
	Group  string // its entry in the settings menu: inputs, outputs or sign_on
	Icon   string
	Manual string // its section of the manual, such as inputs.md#buckets
}

// pageNames returns the names of the section's own pages.
func (s Section) pageNames() []string {
	names, _ := fs.Glob(s.Files, "*.html") // the pattern is valid
	for i, n := range names {
		names[i] = strings.TrimSuffix(path.Base(n), ".html")
	}
	return names
}

// SectionPage is the data of the standard panel that lists and adds the connections of a Section.
type SectionPage struct {
	Frame
	Kind, At        string // section name, and URL path of its forms
	Link            string // address of the page with this panel selected
	Selected        bool   // only the selected panel has a form
	Error           string
	Tried, Trouble  string // the connection that was just tested, and its error
	List            []Connection
	Origin          string         // scheme and host of this installation
	Name            string         // as entered
	Editing         bool           // the form changes an existing connection
	Fields          []SectionField // always visible
	Folds           []SectionFold
	Configured      []Connection // set in a node's configuration, and so read-only
	Backups         []BackupList
	BackupsDeclined bool // an admin has declined scheduled backups
	SeparateEdit    bool // the form that edits a connection is submitted to At/NAME/edit
	Unsaved         bool // the submitted settings were not saved, so the form stays open
	// Outcome describes the action just performed, and Details the connections, for the section's own template.
	Outcome, Details any
}

// AddField appends a field to the named collapsed section of the form, or to the visible fields if fold is empty.
func (p *SectionPage) AddField(fold string, field SectionField) {
	if fold == "" {
		p.Fields = append(p.Fields, field)
		return
	}
	i := slices.IndexFunc(p.Folds, func(f SectionFold) bool { return f.Name == fold })
	if i < 0 {
		i, p.Folds = len(p.Folds), append(p.Folds, SectionFold{Name: fold})
	}
	p.Folds[i].Fields = append(p.Folds[i].Fields, field)
}

// SectionFold is a collapsed section of a connection's form.
type SectionFold struct {
	Name   string // message key in "fold"
	Fields []SectionField
}

// Filled reports whether one of the section's fields has a value.
func (f SectionFold) Filled() bool {
	return slices.ContainsFunc(f.Fields, func(field SectionField) bool { return field.Value != "" })
}

// SectionField is one control of a connection's form.
type SectionField struct {
	Name string
	// Label is the message key of the field's label in the kind's group or else in "connect_field"; empty: Name.
	// The key with the suffix "_hint" holds an optional explanation.
	Label   string
	Form    string // the kind of control, such as "secret"
	Example string
	Value   string
	Options []Option     // of a choice
	Scopes  []GroupScope // of the control "scopes"
}

// GroupScope is the access scope of one single sign-on group: the document types and sources that it may see.
type GroupScope struct {
	Group   string
	Options []Option
}

// IsSource reports whether an option names a source, such as "key:4k2m", and not a document type.
func (GroupScope) IsSource(o Option) bool { return strings.Contains(o.Value, ":") }
