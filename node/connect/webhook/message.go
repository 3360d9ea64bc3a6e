package webhook

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/booking"
)

// maxMessageBytes limits the size of a message. Receivers reject large bodies, and can fetch the full document
// from the API.
const maxMessageBytes = 20_000

// envelope is the payload structure defined by Standard Webhooks.
type envelope struct {
	Type      string    `json:"type"` // document.done
	Timestamp time.Time `json:"timestamp"`
	Data      any       `json:"data"`
}

// documentEvent is the data of a webhook message about one revision of a document.
type documentEvent struct {
	Document doc.ID     `json:"document"`
	Revision uint64     `json:"revision"`
	State    doc.State  `json:"state"`
	File     string     `json:"file,omitempty"`
	Type     string     `json:"type,omitempty"`
	Reason   string     `json:"reason,omitempty"` // why it is held or failed
	Facts    *doc.Facts `json:"facts,omitempty"`
	// Payment is the payment instruction of an invoice. It is omitted to fit the size limit only together with Facts.
	Payment *doc.PaymentInstruction `json:"payment,omitempty"`
	// Reference and Metadata are the caller's own values from the upload. They are never omitted to fit the size limit.
	Reference string       `json:"reference,omitempty"`
	Metadata  doc.Metadata `json:"metadata,omitempty"`
	// Fields maps field names to values, with the values of a repeated field on separate lines. Tables holds the
	// rows of table fields. Complete reports that nothing was omitted to fit the size limit.
	Fields   map[string]string              `json:"fields,omitempty"`
	Tables   map[string][]map[string]string `json:"tables,omitempty"`
	Complete bool                           `json:"complete"`
	// Data has the values in the shape of the type's JSON Schema, if it has one.
	Data json.RawMessage `json:"data,omitempty"`
	// DataProblems lists why Data is incomplete, as in doc.Record.
	DataProblems []doc.ExtractionProblem `json:"data_problems,omitempty"`
	// DataDoubts lists the reasons not to trust Data, as in doc.Record.
	DataDoubts []doc.ExtractionProblem `json:"data_doubts,omitempty"`
	// DataUnchecked lists the properties that cannot be checked, as in doc.Record.
	DataUnchecked []doc.ExtractionProblem `json:"data_unchecked,omitempty"`
	// DataStatuses has the status of each value. It is omitted first, which leaves the message complete.
	DataStatuses map[string]doc.ValueStatus `json:"data_statuses,omitempty"`
	// InDoubt lists the values that were neither accepted automatically nor confirmed by a person, as in
	// doc.Result.
	InDoubt []string `json:"in_doubt"`
	// Failures has the names of the checks that unverified fields failed, such as "sum" for line items that miss the total.
	Failures map[string][]string `json:"failed_checks,omitempty"`
	// LineItemStatus states whether the line items of an invoice are complete. It is never omitted to fit the size limit.
	LineItemStatus doc.LineItemStatus `json:"line_items_status,omitempty"`
	// ReviewDeferred marks a document that was delivered before its review. It is never omitted to fit the size limit.
	ReviewDeferred bool `json:"review_deferred,omitempty"`
}

// buildMessage returns the JSON body of the webhook message for the document revision r. The same revision always
// yields the same body. If the body is too large, it drops the statuses, then the tables, then the fields, then r.Data,
// then the key values such as supplier and total. If acceptedOnly is set, values that are still unverified are left out, and only their
// names are listed.
func buildMessage(r doc.Record, acceptedOnly bool) ([]byte, error) {
	event := documentEvent{Document: r.ID, Revision: r.Revision, State: r.State, File: r.Name, Type: r.Type, Complete: true, InDoubt: []string{}}
	event.Reference, event.Metadata, event.ReviewDeferred = r.Reference, r.Metadata, r.IsReviewDeferred()
	event.Data, event.DataProblems, event.DataDoubts, event.DataStatuses = r.Data, r.DataProblems, r.DataDoubts, r.DataStatuses
	event.DataUnchecked, event.Payment = r.DataUnchecked, booking.PaymentOf(r, acceptedOnly)
	if len(r.Data) > maxMessageBytes { // it cannot fit, so nothing is dropped for its sake
		event.Data, event.DataStatuses, event.Complete = nil, nil, false
	}
	if r.Reason != nil {
		event.Reason = r.Reason.Message
	}
	if r.Result != nil {
		result := *r.Result
		event.Failures, event.LineItemStatus = accept.FailedChecks(result.Fields), result.LineItemStatus
		if event.InDoubt = result.UnverifiedFields(); acceptedOnly {
			result = result.WithoutUnverified()
		}
		event.Type = result.Type
		facts := result.Facts()
		event.Facts, event.Fields, event.Tables = &facts, map[string]string{}, map[string][]map[string]string{}
		for _, f := range result.Fields {
			if len(f.Rows) == 0 && f.Value != "" {
				event.Fields[f.Name] = doc.JoinValues(result.Values(f.Name))
			}
			for _, row := range f.Rows {
				cells := map[string]string{}
				for _, c := range row {
					cells[c.Name] = c.Value
				}
				event.Tables[f.Name] = append(event.Tables[f.Name], cells)
			}
		}
	}
	return encodeWithinLimit(r, event)
}

// encodeWithinLimit encodes event, without as many of its members as the size limit requires.
func encodeWithinLimit(r doc.Record, event documentEvent) ([]byte, error) {
	if len(event.DataStatuses) > 0 {
		if raw, err := encodeEvent(r, event); err != nil || len(raw) <= maxMessageBytes {
			return raw, err
		}
		event.DataStatuses = nil
	}
	for _, shrink := range []func(){
		func() {
			event.Tables = nil
			event.InDoubt = slices.DeleteFunc(event.InDoubt, func(name string) bool { return strings.Contains(name, "[") })
		},
		func() { event.Fields, event.InDoubt, event.Failures = nil, []string{}, nil },
		func() { event.Data = nil },
		func() { event.Reason, event.Facts, event.Payment = "", nil, nil },
		func() { event.DataProblems, event.DataDoubts, event.DataUnchecked = nil, nil, nil },
	} {
		raw, err := encodeEvent(r, event)
		if err != nil || len(raw) <= maxMessageBytes {
			return raw, err
		}
		event.Complete = false
		shrink()
	}
	return encodeEvent(r, event)
}

// encodeEvent wraps a document event in its envelope and encodes it as JSON.
func encodeEvent(r doc.Record, event documentEvent) ([]byte, error) {
	raw, err := json.Marshal(envelope{Type: "document." + string(r.State), Timestamp: r.UpdatedAt.UTC(), Data: event})
	if err != nil {
		return nil, fmt.Errorf("encode message: %w", err)
	}
	return raw, nil
}
