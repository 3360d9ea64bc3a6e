package ui

import (
	"io/fs"
	"path"
	"strings"
)

// PageNamed is the name of the generic page for connections that have a name and a setting.
const PageNamed = "named"

// Section is a plug-in for the web UI. A package uses one to add a page for its own kind of connection to an
// external system.
type Section struct {
	Name string // name of its message group (title, lead, add, none) and kind of its connections
	Path string // URL path of its page
	Listing
	Adds string // path of a page for adding documents this way, labelled by the message "open"; empty: none
	// Files holds the messages in en.json, de.json and fr.json, and a template for each of the section's own
	// pages.
	Files fs.FS
}

// Listing describes how a kind of connection appears in the gallery.
type Listing struct {
	Group string // inputs, outputs, monitoring or sign_in
	Icon  string
}

// pageNames returns the names of the section's own pages.
func (s Section) pageNames() []string {
	names, _ := fs.Glob(s.Files, "*.html") // the pattern is valid
	for i, n := range names {
		names[i] = strings.TrimSuffix(path.Base(n), ".html")
	}
	return names
}

// SectionPage is the data of the generic page that lists and adds the connections of a Section.
type SectionPage struct {
	Frame
	Kind, At       string // section name and URL of the page
	Error          string
	Tried, Trouble string // the connection that was just tested, and its error
	List           []Connection
	Name           string // as entered
	Fields         []SectionField
}

// SectionField is one input of the form that adds a connection to an external system. Name is the field's name and
// the message key of its label. Form is the kind of input, such as a secret. Example is a sample value, and Value
// is what the user entered.
type SectionField struct{ Name, Form, Example, Value string }
