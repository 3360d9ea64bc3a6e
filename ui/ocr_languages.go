package ui

// PageLanguages is the name of the page that sets the OCR languages.
const PageLanguages = "languages"

// OCRLanguages is the data of the page that sets the OCR languages.
type OCRLanguages struct {
	Frame
	Error             string
	Saved             bool // the user has just saved the form
	Shared            bool // the languages come from the shared setting, and not from the nodes' configuration
	BuiltIn, External []OCRLanguage
	Machines          []OCRMachine
}

// OCRLanguage is a language that can be selected.
type OCRLanguage struct {
	Code     string
	Package  string // the Debian package with Tesseract's data; empty if the language is built in
	Selected bool
}

// OCRMachine is a node or a remote worker that reads scans.
type OCRMachine struct {
	Name      string
	Languages []string // codes of the languages that a node uses
	Packages  string   // the Debian packages that are missing, separated by spaces
	Remote    bool
	Unknown   bool // the node is unreachable or starting
}
