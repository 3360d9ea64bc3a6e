package doc

import "encoding/json"

// Extraction is the content of one document in the shape of a JSON Schema or of a document type.
type Extraction struct {
	// Data has the names, nesting and types of the schema.
	Data json.RawMessage `json:"data"`
	// DataCurrency is the currency of the amounts in Data, if they have the same one.
	DataCurrency string `json:"data_currency,omitempty"`
	// DataCurrencies has the currency of each amount in Data, by its JSON pointer, if the currencies differ.
	DataCurrencies map[string]string `json:"data_currencies,omitempty"`
	// DataUnits has the printed unit of each number in Data that has one, by its JSON pointer.
	DataUnits map[string]string `json:"data_units,omitempty"`
	// Verdict states how far Data can be relied on.
	Verdict ResultVerdict `json:"verdict,omitempty"`
	// Payment states what to pay, if the document was read as an invoice. It has an amount only if the invoice has passed
	// the checks of a node or, without a node, is accepted and a language model has read its wording.
	Payment *PaymentInstruction `json:"payment,omitempty"`
	// Wording is the status of an invoice's [Result.Wording].
	Wording WordingStatus `json:"wording,omitempty"`
	// Complete reports that Data is valid against the schema, and that every page was read, also by the language model
	// if one is enabled. Otherwise Problems states why not.
	Complete bool `json:"complete"`
	// Values describes each string, number and boolean in Data, by its JSON pointer.
	Values   map[string]ExtractedValue `json:"values"`
	Problems []ExtractionProblem       `json:"problems,omitempty"`
	// Doubts lists the reasons not to trust Data: doubtful values, failed checks and findings about the document, such as
	// a cancellation stamp. They do not make the result incomplete.
	Doubts []ExtractionProblem `json:"doubts,omitempty"`
	// Unchecked lists the properties with values that Recto cannot check against the page, such as a calculated column.
	// Each property has one entry, whose pointer has * in place of an index. An entry is not a doubt.
	Unchecked []ExtractionProblem `json:"unchecked,omitempty"`
	// NotFound lists the JSON pointers of the optional properties that have no value.
	NotFound []string `json:"not_found,omitempty"`
	// Warnings are remarks that do not make the result incomplete.
	Warnings []string `json:"warnings,omitempty"`
	Pages    int      `json:"pages"`
	// DetectedType is the document type whose disclosure policy and spending limits applied.
	DetectedType string `json:"detected_type"`
	Usage        Usage  `json:"usage"`
	// Redacted reports that redaction withheld text from the language model, which may therefore have missed values.
	Redacted bool `json:"redacted,omitempty"`
	// Steps lists the language models that were asked, in order.
	Steps []ModelStep `json:"steps,omitempty"`
}

// ExtractedValue describes where a value of an Extraction comes from, and whether it is accepted.
type ExtractedValue struct {
	Page       int         `json:"page,omitempty"`
	Box        *Box        `json:"box,omitempty"`
	Evidence   string      `json:"evidence,omitempty"` // the printed value, or the passage that supports it
	Source     Source      `json:"source"`
	Confidence float64     `json:"confidence"`
	Accepted   bool        `json:"accepted"`
	Status     ValueStatus `json:"status"`
	// Unchecked reports that Recto cannot check the value against the page. Status is then ValueDerived.
	Unchecked bool `json:"unchecked,omitempty"`
	// Handwritten reports that the page has the value in handwriting.
	Handwritten bool `json:"handwritten,omitempty"`
}

// ExtractionProblem is a reason why an Extraction is incomplete or in doubt.
type ExtractionProblem struct {
	// Code is one of the Problem constants, a ValueStatus, or the code of a warning or a hold.
	Code    string `json:"code"`
	Pointer string `json:"pointer,omitempty"` // the JSON pointer of the value
	Message string `json:"message"`
}
