package ui

import (
	"html/template"
	"net/url"
)

// The tabs of a type's page.
const (
	TabDocuments = "documents"
	TabFields    = "fields"
	TabRules     = "rules"
	TabLayouts   = "layouts"
	TabSettings  = "settings"
	TabAPI       = "api"
)

// TypeTabPath returns the address of a tab of the named type's page.
func TypeTabPath(typeName, tab string) string {
	return "/types/" + url.PathEscape(typeName) + "?tab=" + tab
}

// TypePage is the data of PageType. The sections of other tabs than Tab are nil.
type TypePage struct {
	Frame
	Type      Type
	IsDeleted bool // only the history is left
	Tab       string
	Tabs      []string // the tabs that the user may open
	Error     string

	Documents *TypeDocuments
	Changes   *TypeChanges
	Rules     *TypeRules
	Restore   *TypeRestore
	Update    TypeUpdate
	CanDelete bool
	Deletion  *TypeDeletion
	Usage     *ModelUsage // nil if no model has read a recent document of the type
	Layouts   *TypeLayouts
	Targets   *Targets
	Models    *Models
	Use       *TypeUse
}

// TypeDocuments is one page of the grid of a type's documents.
type TypeDocuments struct {
	Grid           Grid
	OnlyWaiting    bool
	Waiting        int
	MoreWaiting    bool // counting stopped at Waiting
	First, Last    int  // positions in the list, counting from 1
	Previous, Next template.URL
}
