package ui

import (
	"slices"
	"time"
)

// PageDestinations is the name of the page that lists all connections.
const PageDestinations = "destinations"

// Connection is the status of an external system or a watched folder, shown in the same way on all pages.
type Connection struct {
	// At is the address of the system or folder.
	Kind, Name, At string
	Member         string // the node, if each node has its own connection
	State          string // ok, trouble, paused, off or starting
	Since          time.Time
	Why            string // the cause and the remedy, in English
	Waits          int    // number of pending items; -1: unknown
	Of             string // kind of pending items: messages, changes, files or documents
}

// Paused reports whether a user has paused the connection.
func (c Connection) Paused() bool { return c.State == "paused" }

// Broken reports whether the connection is failing or off, and so needs attention.
func (c Connection) Broken() bool { return c.State == "trouble" || c.State == "off" }

// Colour returns the document state whose colour is used to display the connection.
func (c Connection) Colour() string {
	switch c.State {
	case "ok":
		return "done"
	case "trouble", "off":
		return "failed"
	}
	return "queued"
}

// ConnectionList is the data of the gallery of connections.
type ConnectionList struct {
	Frame
	Of     map[string][]Connection // by kind
	SignOn bool                    // only the sign-in group is shown
}

// RowsOf returns the connections on the card of the named kind. The card of watched folders includes those of the
// nodes' configuration files.
func (l ConnectionList) RowsOf(kind string) []Connection {
	if kind == "folders" {
		return slices.Concat(l.Of[kind], l.Of["folder"])
	}
	return l.Of[kind]
}

// ConnectionName returns the display name of the connection or model with the identifier id.
func (f Frame) ConnectionName(id string) string {
	if f.ConnectionNames == nil {
		return id
	}
	return f.ConnectionNames(id)
}
