package connect

import "github.com/recto-edge/recto/node/sys/outbound"

// Field describes one setting of an integration, such as a server address, for its web form and its CLI command.
// The command takes the first field as an argument and the others as flags.
type Field struct {
	Name, Example string // Name is the JSON key in S
	About         string // help text for the command
	// Flag is the name of the flag, if it is not Name with hyphens. NoFlag means that the command has none.
	Flag string
	// Label is the message key of the label in the web form, if it is not Name.
	Label string
	// Form is the kind of input, such as text, list or secret.
	Form InputType
	// IsOn makes a Switch default to on, in the flags and in the form that adds a system.
	IsOn bool
	// Control is the control of the web form, if a text box is not enough.
	Control Control
	// Fold names the collapsed section of the web form that holds the field: a message key in "fold". Empty: none.
	Fold string
	// Choices are the values of the control Choice. The first is the default; each has the message NAME_VALUE, or
	// NAME_default if it is empty. For StateChoices, they are the states offered, which are all ticked by default.
	Choices []string
	// Mask hides the secrets in a text that is a URL. The default is outbound.MaskURL.
	Mask func(string) string
}

// maskText returns the text of the field as users may see it.
func (f Field) maskText(text string) string {
	if f.Mask != nil {
		return f.Mask(text)
	}
	return outbound.MaskURL(text)
}

// NoFlag is the Field.Flag of a setting that only the web form has.
const NoFlag = "-"

// Control is a control of the web form that spares the user a code or a syntax.
type Control string

// The controls.
const (
	TimeOfDay      Control = "time"
	Number         Control = "number"
	Choice         Control = "choice" // one of Field.Choices
	LanguageChoice Control = "language"
	TypeChoice     Control = "type"      // one document type, or none
	GroupLines     Control = "lines"     // one group per line; stored with semicolons
	MailboxChoices Control = "mailboxes" // any of the mailboxes, and mail received over SMTP
	GroupScopes    Control = "scopes"    // the document types and sources that each group may see
	TypeChoices    Control = "types"     // any of the document types
	StateChoices   Control = "states"    // any of the document states in Field.Choices
	WebAddress     Control = "url"       // https:// is added if the scheme is missing
	NoControl      Control = "none"      // the form does not show the field
)

// InputType is how the value of a Field is entered.
type InputType string

// The input types. A secret is never displayed, and leaving it empty keeps the stored value.
const (
	Text   InputType = "text"
	Secret InputType = "secret"
	List   InputType = "list"
	File   InputType = "file"   // the flag names a file that contains the value
	Switch InputType = "switch" // on or off: a Boolean flag and a checkbox
)
