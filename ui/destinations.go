package ui

import "time"

// Names of the pages for integrations: systems from which documents are imported automatically, and systems that
// are notified of them.
const (
	PageDestinations = "destinations"
	PageBuckets      = "buckets"
)

// Connection is the status of an external system or a watched folder, shown in the same way on all pages.
type Connection struct {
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

// Destinations is the data of the page that lists all connections, one per line.
type Destinations struct {
	Frame
	Of      map[string][]Connection // by kind
	Stopped bool                    // all LLM requests are stopped
}

// Buckets is the data of the page for the buckets from which documents are imported.
type Buckets struct {
	Frame
	List  []Bucket
	Error string
	Trial *BucketTrial // result of a connection test that was just run
	Typed BucketTyped
	Types []Option
	Away  bool // the entered bucket is unreachable, but can be saved anyway
}

// Bucket is the status of a bucket from which documents are imported.
type Bucket struct {
	Connection
	Taken    int       // files imported
	ListedAt time.Time // zero: not yet
	Notes    []string
	Unread   []Unread
}

// Unread is a file that cannot be imported, with the reason.
type Unread struct{ Name, Why string }

// BucketTyped holds the values entered in the bucket form.
type BucketTyped struct {
	Name, URL, Key, Type, MoveTo, CA string
	Only                             string // file name patterns
	After                            []Option
	NoResults, Batch                 bool
}

// More reports whether any field in the collapsed part of the form has a non-default value.
func (t BucketTyped) More() bool {
	return t.Only+t.Type+t.MoveTo+t.CA != "" || t.NoResults || t.Batch || len(t.After) > 0 && !t.After[0].Selected
}

// BucketTrial is the result of a bucket connection test.
type BucketTrial struct {
	Name, Why string // Why: the first required capability that fails
	Abilities []Ability
}

// Ability is the test result for one capability of a bucket's server.
type Ability struct {
	Name string
	OK   bool
	Why  string // why it fails
}
