package doc

import "strings"

// StatusMeaning is the effect that a status in a supplier list has on the supplier's block.
type StatusMeaning string

// The meanings of a status. If a supplier has several statuses, one that blocks prevails.
const (
	MeaningActive  StatusMeaning = "active"  // lifts a block
	MeaningBlocked StatusMeaning = "blocked" // blocks the supplier
	MeaningIgnored StatusMeaning = "ignored" // leaves the supplier as it is
	MeaningUnknown StatusMeaning = "unknown" // blocks the supplier until a user states the meaning
)

// SupplierStatus is a distinct value in a column of a supplier list that states, or may state, whether a supplier is blocked.
type SupplierStatus struct {
	// Key identifies the status in [SupplierListOptions]. It consists of the heading, a colon and the value.
	Key     string        `json:"key"`
	Heading string        `json:"heading"`
	Value   string        `json:"value"`
	Count   int           `json:"count"` // rows with this value
	Meaning StatusMeaning `json:"meaning"`
	// Chosen reports that a user has stated the meaning, for this list or an earlier one.
	Chosen bool `json:"chosen"`
}

// UnblockedSupplier is a supplier whose block a list lifts.
type UnblockedSupplier struct {
	ID     string `json:"id"`
	Number string `json:"number,omitempty"`
	Name   string `json:"name"`
}

// SupplierListOptions holds a user's answers to the questions in the preview of a supplier list.
type SupplierListOptions struct {
	Columns ColumnSelection
	// Encoding is the character encoding of a text file, such as windows-1250.
	Encoding string
	// Statuses holds the meanings of statuses by their keys. They also apply to later lists, once this list is used.
	Statuses map[string]StatusMeaning
}

// AddStatus adds an answer of the form HEADING:VALUE=MEANING to o. Errors: Invalid.
func (o *SupplierListOptions) AddStatus(answer string) error {
	at := strings.LastIndexByte(answer, '=')
	key, meaning := answer[:max(at, 0)], StatusMeaning(answer[at+1:])
	if !strings.Contains(key, ":") || meaning != MeaningActive && meaning != MeaningBlocked && meaning != MeaningIgnored {
		return Errorf(Invalid, "%q does not state the meaning of a status: write HEADING:VALUE=active, blocked or ignored", answer)
	}
	if o.Statuses == nil {
		o.Statuses = map[string]StatusMeaning{}
	}
	o.Statuses[key] = meaning
	return nil
}
