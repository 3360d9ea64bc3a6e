package reviewui

import (
	"net/url"
	"strconv"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// maxSearchLength is the length of the longest search text.
const maxSearchLength = 200

// filterParameters returns the query parameters that select documents of the review queue.
func filterParameters() []api.Query {
	return []api.Query{
		{
			Name: "q", About: "Words that must all occur in the name, ID, field values or page text. Quotation marks enclose a phrase.",
			Schema: openapi3.NewStringSchema().WithMaxLength(maxSearchLength),
		},
		{Name: "type", About: "Only documents of this type."},
		{Name: "supplier", About: "Only documents whose supplier has this name, regardless of case and accents. To match part of a name, use q."},
		{Name: "reason", About: "Only documents that wait for this reason, such as new_account or duplicate."},
		{Name: "assignee", About: "Only documents assigned to this user or role, or one of me, none and any. Default: me or none."},
		{Name: "overdue", About: "Only documents whose review is past its deadline.", Schema: openapi3.NewBoolSchema()},
		{Name: "mine", About: "Only documents assigned to the caller.", Schema: openapi3.NewBoolSchema()},
		{Name: "sample", About: "Only the random sample of accepted documents.", Schema: openapi3.NewBoolSchema()},
	}
}

// parseFilter returns the review queue filter whose parameters get returns.
func parseFilter(get func(name string) string) review.QueueFilter {
	isSet := func(name string) bool {
		set, err := strconv.ParseBool(get(name))
		return set || err != nil && get(name) != ""
	}
	return review.QueueFilter{
		Text: get("q"), Type: get("type"), Supplier: get("supplier"), Reason: doc.ReasonCode(get("reason")), Assignee: get("assignee"),
		Mine: isSet("mine"), Sample: isSet("sample"), Overdue: isSet("overdue"),
	}
}

// filterFromQuery returns the review queue filter in the request's query.
func filterFromQuery(r *api.Request) review.QueueFilter { return parseFilter(r.Query) }

// filterFromForm reads the review queue filter from a submitted form, whose field "filter" holds it as a query string.
// The filter also records which documents the reviewer postponed. finishedIDs lists documents that the filter must
// exclude.
func filterFromForm(form url.Values, finishedIDs ...doc.ID) review.QueueFilter {
	query, _ := url.ParseQuery(form.Get("filter")) // a malformed parameter is left out
	for name, field := range map[string]string{"type": "only", "mine": "mine", "sample": "sample"} {
		if value := form.Get(field); value != "" {
			query.Set(name, value)
		}
	}
	filter := parseFilter(query.Get)
	filter.Skip = finishedIDs
	for _, id := range form["skip"] {
		filter.Later = append(filter.Later, doc.ID(id))
	}
	return filter
}

// filterView converts a review queue filter to its view model.
func filterView(filter review.QueueFilter) ui.Way {
	return ui.Way{
		Only: filter.Type, Mine: filter.Mine, Sample: filter.Sample,
		Criteria: ui.InboxCriteria{Text: filter.Text, Supplier: filter.Supplier, Reason: string(filter.Reason), Assignee: filter.Assignee, Overdue: filter.Overdue},
	}
}

// filterQueryString encodes a queue filter and the ID of a file that was just split as a query string with a
// leading "?". It returns "" if both are empty.
func filterQueryString(filter review.QueueFilter, splitID doc.ID) string {
	v := filterView(filter).FilterValues()
	if splitID != "" {
		v.Set("cut", string(splitID))
	}
	if len(v) == 0 {
		return ""
	}
	return "?" + v.Encode()
}
