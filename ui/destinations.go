package ui

import "time"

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

// ConnectionName returns the display name of the connection or model with the identifier id.
func (f Frame) ConnectionName(id string) string {
	if f.ConnectionNames == nil {
		return id
	}
	return f.ConnectionNames(id)
}
