package doc

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// EgressLogRecord is an entry in the egress log, the hash-chained record of outbound LLM requests. Each node numbers
// its entries without gaps. An entry records either a request, before its first byte is sent, or the outcome of an
// earlier request.
type EgressLogRecord struct {
	// Member is the node that wrote the entry.
	Member string    `json:"member"`
	Number uint64    `json:"number"` // 1 for the first
	Prev   string    `json:"prev"`   // SHA-256 of the previous entry as stored; empty for the first
	At     time.Time `json:"at"`

	// Sent describes the request. It is nil in an entry that records an outcome.
	Sent *SentRequest `json:"sent,omitempty"`

	Of      uint64         `json:"of,omitempty"` // in an outcome entry, the Number of the request's entry
	Outcome *EgressOutcome `json:"outcome,omitempty"`
}

// SentRequest is the log record of a request that was sent to an LLM provider. It holds the request's purpose and
// destination, and the hash and size of its body. Only requests that passed the policy check (the egress gate) are
// sent.
type SentRequest struct {
	EgressRequest
	To         string `json:"to"`          // host and port
	Settings   uint64 `json:"settings"`    // revision of the settings that allowed it
	BodySHA256 string `json:"body_sha256"` // of the request body
	Bytes      int    `json:"bytes"`
	Unstored   bool   `json:"unstored,omitempty"` // the file was extracted without being stored as a document
}

// EgressEntry is an outbound LLM request from the egress log, with its outcome.
type EgressEntry struct {
	ID string    `json:"id"` // MEMBER-NUMBER
	At time.Time `json:"at"`
	SentRequest
	Outcome *EgressOutcome `json:"outcome,omitempty"` // nil if in flight or the node died; charged at the maximum
}

// EgressEntryID returns the ID of an entry in the log of outbound LLM requests, in the form NODE-NUMBER.
func EgressEntryID(node string, number uint64) string { return fmt.Sprintf("%s-%d", node, number) }

// ParseEgressEntryID splits the ID of a logged LLM request, in the form NODE-NUMBER, into node and entry number. ok is
// false if id is malformed.
func ParseEgressEntryID(id string) (node string, number uint64, ok bool) {
	i := strings.LastIndexByte(id, '-')
	if i <= 0 {
		return "", 0, false
	}
	number, err := strconv.ParseUint(id[i+1:], 10, 64)
	return id[:i], number, err == nil && number > 0
}

// EgressLogCheck is the result of verifying the integrity of the egress log, the hash-chained record of outbound LLM
// requests.
type EgressLogCheck struct {
	Entries int `json:"entries"`
	// Members is the number of nodes whose logs were checked.
	Members int `json:"members"`
	// Sent is the number of requests in the log.
	Sent int `json:"sent"`
	Open int `json:"open"` // number of requests without a recorded outcome
	// Bodies is the number of request bodies that are still stored.
	Bodies   int      `json:"bodies"`
	Problems []string `json:"problems,omitempty"` // gaps, altered entries, truncation; empty if the log is intact
}

// Preview lists the LLM requests that would be sent for a document now.
type Preview struct {
	Document ID            `json:"document"`
	Sendings []PreviewBody `json:"sendings,omitempty"`
	Why      string        `json:"why,omitempty"` // why nothing would be sent
}

// PreviewBody is one previewed LLM request with its exact body.
type PreviewBody struct {
	SentRequest
	Body    []byte `json:"body"`
	Refused string `json:"refused,omitempty"` // why the egress gate would refuse the request
}

// EgressEntryBody is an EgressEntry together with the request body.
type EgressEntryBody struct {
	EgressEntry
	Body []byte `json:"body,omitempty"` // empty if expired or if the document was erased
}

// Charge returns what the request is known to have cost, and the most that it may have cost besides, in millionths of
// the currency. o is the request's outcome, or nil if there is none yet.
func (s SentRequest) Charge(o *EgressOutcome) (known Cost, possibleMicros int64) {
	if o == nil || o.Cost == s.Most { // a cost that equals the reservation is only an upper bound
		return Cost{}, s.Most.Micros
	}
	return o.Cost, o.PossibleMicros
}
