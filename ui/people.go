package ui

import (
	"encoding/base64"
	"html/template"
	"time"
)

// Names of the pages for users, API keys and access.
const (
	PagePeople  = "people"
	PageKeys    = "keys"
	PageAccount = "account"
	PageWelcome = "welcome"
	PageSees    = "sees"
)

// UserList is the data of the user management page.
type UserList struct {
	Frame
	List  []UserRow
	Roles []Option // for a new user
	Name  string   // as previously entered
	Error string
	Link  *PasswordLink // just created; shown only once
	// Demands are the options for who must use a second factor: "", admins or all.
	Demands []Option
	// MFAPolicySaved is set if the user has just saved that choice.
	MFAPolicySaved bool

	NewDisplayName string // as previously entered
	NewScope       ScopeChoices

	Policy []PolicyField // limits for sessions and passwords
}

// PolicyField is the form field for one value of the security policy.
type PolicyField struct {
	Name            string
	Value, Min, Max int
}

// UserRow is a user in the list on the People page.
type UserRow struct {
	Rule       string // a rule of the language models that names the user
	Name, Role string
	Roles      []Option
	Invited    bool   // has not chosen a password yet
	Second     bool   // has a second factor
	Sees       int    // number of document types and sources in the user's access scope; 0: all documents
	From       string // single sign-on provider, such as ldap:house; empty: local password
	Self       bool   // the user who is viewing the page
	AddedAt    time.Time
	SeenAt     time.Time // zero: never

	DisplayName string // may be empty
	Suspended   bool
	Keys        string // names of the API keys that a suspension stops
}

// ScopeForm is the data of the page that edits the access scope of a user or API key: the document types and sources
// that it may access.
type ScopeForm struct {
	Frame
	Name   string
	Action string // form action URL
	Back   string // URL of the parent list
	Error  string
	All    bool // unrestricted access
	ScopeChoices
}

// ScopeChoices holds the checkboxes of an access scope.
type ScopeChoices struct{ Types, Sources []Option }

// PasswordLink is a one-time link with which a user sets a password.
type PasswordLink struct {
	User, URL string
	Expires   time.Time
}

// Keys is the data of the page for the API keys of devices and programs.
type Keys struct {
	Frame
	List    []Key
	Roles   []Option
	Periods []Option // validity periods for a new key
	Name    string
	Error   string
	New     *Secret // just created; shown only once
	// NewestKey lets the server recognise the form for a new key if it is submitted twice.
	NewestKey string
	NewScope  ScopeChoices

	StationExtract bool        // devices may extract files with a schema
	MaxDays        PolicyField // maximum lifetime of a key
}

// Key is an API key.
type Key struct {
	ID, Name, Role, By string
	MadeAt             time.Time
	Until              time.Time // expiry; zero: never
	UsedAt             time.Time // zero: never
	Sees               int       // number of document types and sources in the key's access scope; 0: all documents
	Admin              bool      // always has access to all documents
	Old                bool      // expired
	Soon               bool      // expires within two weeks
	Suspended          bool      // its owner has none of its rights now
	LimitedTo          string    // the role that its owner's rights leave it, if that differs from Role
	HasOwner           bool
	Rule               string // a rule of the language models that names the key
}

// Secret is a newly created API key, shown with ready-made usage examples.
type Secret struct {
	Name, Role, Secret string
	Origin             string // scheme and host of this installation
}

// Delivers reports whether the key may submit documents.
func (s Secret) Delivers() bool { return s.Role != "reader" && s.Role != "worker" }

// Reads reports whether the key may read documents.
func (s Secret) Reads() bool { return s.Role != "station" && s.Role != "worker" }

// Account is the data of the signed-in user's own account page.
type Account struct {
	Frame
	Languages []Option
	Error     string
	Done      string       // what was just changed: password, language, second
	Second    bool         // has a second factor
	Key       string       // secret of a new second factor, to be confirmed with a code
	Picture   template.URL // QR code of Key, as a data URL
	Passkeys  []Passkey
}

// Passkey is one of a user's registered passkeys.
type Passkey struct {
	ID, Name string
	AddedAt  time.Time
}

// PNG returns a generated PNG image as a data URL.
func PNG(raw []byte) template.URL {
	return template.URL("data:image/png;base64," + base64.StdEncoding.EncodeToString(raw)) //nolint:gosec // base64 holds nothing that could end it
}

// Welcome is the data of the page, reached by a one-time link, on which a user sets a password.
type Welcome struct {
	Frame
	Name, Token string
	Error       string
	Closed      bool // the link is not valid
}
