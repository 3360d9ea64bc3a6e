package ui

import (
	"html/template"
	"net/url"
	"time"
)

// Frame is what every page has around its content. View models embed it.
type Frame struct {
	// ConnectionNames returns the display name of a connection or model. It may be nil.
	ConnectionNames func(id string) string
	// CountTypes returns the number of documents of each type that User may read. It may be nil.
	CountTypes func() map[string]int

	Title   string   // of the page; empty: the page's own
	Section string   // which entry of the navigation is the current one
	Path    string   // URL path of the request; selects the entry of the settings menu
	User    string   // who is signed in; empty: nobody
	Role    string   // of User
	Tablet  bool     // beside a copier, signed in as that
	May     May      // what User may do: what is not allowed is not offered
	Scope   Scope    // the access scope of User
	Types   []Option // document types to choose from when adding files
	Version string   // of the program
	Health  Health   // results of the health checks
	Behind  bool     // the node may lack recent changes

	DisplayName     string   // of User; may be empty
	SampleDocuments int      // number of sample documents
	DisabledTypes   []string // names of the types that are switched off
}

// May says what the person may do. Cluster is for looking, Members for changing.
type May struct {
	Submit, Read, Retry, Review, Types, Status, Cluster, Members bool
	People                                                       bool // users and keys
	Audit                                                        bool // who did what
	EditTypes, Learn                                             bool // document types; models and targets
	Erase                                                        bool // documents
	Connect                                                      bool // other systems
	Suppliers                                                    bool // suppliers and the organisation's companies
}

// Option is one entry of a choice.
type Option struct {
	Value, Text string
	Selected    bool
}

// Setup is the page of the one-time link that makes the first admin.
type Setup struct {
	Frame
	Token string
	Name  string // as typed before
	Error string // what was wrong with the attempt before
	Done  bool   // there is a user already

	NewDisplayName string // as previously entered
	PaysNothing    bool   // the preselected answer to the question about payments
}

// Login is the sign-in page.
type Login struct {
	Frame
	Next       string // local path to go to afterwards
	Name       string
	Error      string
	NeedsSetup bool     // there is no user yet: the one-time link makes one
	Half       string   // the password was right, and the code of the person's phone is missing
	With       []string // names of providers that have a page of their own to sign in on
	Passkeys   bool     // somebody has a passkey
	OnlyKey    bool     // with Half: a passkey is needed, and no code
	Enrol      string   // the password was right, and a second factor has to be set up now
	Key        string   // of it, to type into an app
	Picture    template.URL
}

// Overview is the first page a person sees.
type Overview struct {
	Frame
	Missing   []string // parts that are not ready
	Total     int
	Today     int // received since midnight UTC
	LastHour  int // settled within the last 60 minutes
	Counts    map[string]int
	Latest    DocumentTable
	Checklist Checklist      // for admins, until the first document arrives
	Dashboard *Dashboard     // nil if the user may not read the status
	Ours      *CompanyPrompt // asks who the site is; nil: nobody asks
	Inbox     *InboxSummary  // nil: not counted
}

// Documents is the list with search and filters.
type Documents struct {
	Frame
	Query    Query
	States   []Option
	TypeList []Option
	Channels []Option
	Table    DocumentTable
	Matched  int
	More     bool // than Matched
	Unread   int  // older documents whose text cannot be searched yet
	// Export is the address of the list as an Excel file; empty: an export cannot select these documents.
	Export template.URL
	Views  []View
}

// View is a list that the person keeps under a name.
type View struct {
	Name  string
	Query string // its filters and order, as an address has them
	Shown bool   // is the one in view
}

// Link leads to the list.
func (v View) Link() template.URL { return template.URL("/documents?" + v.Query) }

// Shown gives the name of the kept list that is in view; empty: it is none.
func (d Documents) Shown() string {
	for _, v := range d.Views {
		if v.Shown {
			return v.Name
		}
	}
	return ""
}

// Query is what the list was asked for.
type Query struct {
	Text, State, Type, Channel   string
	Bucket                       string // that it was taken from
	Tag                          string // that it has
	From, To                     string // days on which it was received
	Vendor, IssuedFrom, IssuedTo string
	Least, Most                  string // bounds of the amount
	Order                        string
}

// Filtered says whether anything narrows the list.
func (q Query) Filtered() bool { return q.Text+q.State+q.Type+q.Channel != "" || q.More() }

// More says whether one of the filters does that are folded away.
func (q Query) More() bool {
	return q.Bucket+q.Tag+q.From+q.To+q.Vendor+q.IssuedFrom+q.IssuedTo+q.Least+q.Most != ""
}

// Is says whether this is the list with these filters and order.
func (q Query) Is(kept string) bool { return q.Kept() == kept }

// Kept gives the filters and the order as they are kept.
func (q Query) Kept() string {
	v := q.Filters()
	if q.Order != "" {
		v.Set("order", q.Order)
	}
	return v.Encode()
}

// Filters returns the filters as URL query parameters.
func (q Query) Filters() url.Values {
	return queryValues("q", q.Text, "state", q.State, "type", q.Type, "channel", q.Channel, "bucket", q.Bucket, "tag", q.Tag, "from", q.From, "to", q.To, "vendor", q.Vendor,
		"issued_from", q.IssuedFrom, "issued_to", q.IssuedTo, "least", q.Least, "most", q.Most)
}

// Attachment is a file that is embedded in an e-invoice.
type Attachment struct {
	Number int // 1 for the first
	Name   string
	Size   int64
}

// Link leads to another document.
type Link struct{ ID, Name, State string }

// Timing is how long a stage of reading took.
type Timing struct {
	Stage string
	MS    int
}

// Page is a page's picture with the boxes over it. Sizes and boxes are in
// pixels of the picture.
type Page struct {
	Number, Width, Height int
	Turned                int // degrees clockwise it was turned to be upright
	Blank                 bool
	OpensHere             bool // the document begins on this page, after blank pages or a separator sheet
	Boxes                 []Box
	Found                 []Box // words that were looked for
}

// Box is the rectangle around a field's value.
type Box struct {
	Key          string // of the field
	Title, Value string
	X, Y, W, H   int
	Cell         bool // of a table
	Check        bool // the value awaits review
	Offer        bool // another model has read the value here
	Area         bool // an area of the layout whose text may be declared free to vary
}

// NewBox makes the box x0, y0, x1, y1 of a field, a little larger than the
// print, so that its line does not cross the letters.
func NewBox(key, title, value string, at [4]int, cell bool) Box {
	const room = 3
	return Box{
		Key: key, Title: title, Value: value, Cell: cell,
		X: at[0] - room, Y: at[1] - room, W: at[2] - at[0] + 2*room, H: at[3] - at[1] + 2*room,
	}
}

// Field is one value with all that is known about it.
type Field struct {
	Key         string // unique on the page: joins it to its box
	Name, Title string
	Kind        string // money, date …
	Value, Raw  string
	Currency    string
	Unit        string
	Confidence  float64
	Accepted    bool
	Page        int    // 0 when it stands on no page
	Step        string // that answered the field: a key below "step" in the messages
	Source      string
	Method      string
	Model       string
	Failed      []string
	Handwritten bool
	Image       *PageCrop // of a table cell that is handwritten or has a doubt about its ink
}

// Table is a field with rows.
type Table struct {
	Name, Title string
	Confidence  float64
	Source      string
	Page        int
	Columns     []Column
	Rows        [][]Field // a cell for each column; empty Key: nothing was found
}

// Column is the head of a table's column.
type Column struct {
	Name, Title string
	Numeric     bool
	TakesUnit   bool // its numbers are stored with their units
}

// Types is the list of document types.
type Types struct {
	Frame
	List []Type
}

// Type is one document type.
type Type struct {
	Name, Caption        string
	Revision             string
	Keywords             []string
	Checks               []string
	OpenKeys             bool
	Fields               []Spec
	ByLayout             bool // two confirmed documents in a layout let later ones go straight through
	OnRequest            bool // the type is never detected
	Disabled, CanDisable bool // the type is, or can be, switched off
	AlwaysAsk            bool
	Instructions         string // for the language model
}

// ModelUsage shows how many recent documents of a type were read without a language model.
type ModelUsage struct {
	Days, Documents, WithoutModel int
	Saved, Price                  string // with their currency; empty if the requests cost nothing
}

// Percent returns the share of documents that were read without a model, rounded down.
func (u ModelUsage) Percent() int { return 100 * u.WithoutModel / max(u.Documents, 1) }

// Spec is one field of a type.
type Spec struct {
	Name, Title, Kind string
	Required          bool
	Needed            bool     // its value must be sure
	Repeated          bool     // a document may have several
	Labels, Avoid     []string // words that speak for and against a place
	Pattern, Hint     string
	Columns           []Spec
}

// Status is the page of the node itself.
type Status struct {
	Frame
	Node, Commit string
	Name         string // as people call the machine
	Standing     string // in its cluster: active, draining …; empty: it has none
	StartedAt    time.Time
	Ready        bool
	Missing      []string
	Engines      []Engine
	Connections  []Connection
	Models       []string
	MaxBytes     int64
	MaxPages     int
	MaxPixels    int64

	Cluster      *Cluster // nil if the user has a limited access scope, or if ClusterError is set
	ClusterError string
}

// Engine is a part of the node.
type Engine struct{ Name, Version, State, Detail string }

// Error is what a person sees when something did not work.
type Error struct {
	Frame
	Status    int
	Message   string
	RequestID string
	Stored    []string // the names of the files that a refused upload had stored
}
