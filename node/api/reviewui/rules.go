package reviewui

import (
	"net/url"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// showRuleFailures adds the failed rules of a waiting document to its review screen: the open ones, then the overruled ones.
func (h Handlers) showRuleFailures(r *api.Request, view *ui.Review, rec doc.Record) {
	if !awaitsReview(rec) {
		return
	}
	for _, f := range rec.OpenRuleFailures() {
		failure := ui.RuleFailure{ID: f.ID, Message: f.Message, Fields: strings.Join(f.Fields, " ")}
		if f.Cause != "" {
			failure.Cause = r.Translate(f.Cause)
		}
		view.RuleFailures = append(view.RuleFailures, failure)
	}
	for _, o := range rec.Overrulings() {
		view.RuleFailures = append(view.RuleFailures, ui.RuleFailure{Message: o.Message, By: h.displayName(o.By), Reason: o.Reason})
	}
}

// ruleReasons returns the causes, or else the messages, of the open rule failures that concern the named field of rec, if rec waits.
func ruleReasons(rec doc.Record, field string) (why []ui.ReviewReason) {
	for _, f := range rec.OpenRuleFailures() {
		if awaitsReview(rec) && slices.Contains(f.Fields, field) {
			reason := ui.ReviewReason{Key: "rule", About: f.Message}
			if f.Cause != "" {
				reason = ui.ReviewReason{Key: "rule_cause", About: f.Cause}
			}
			why = append(why, reason)
		}
	}
	return why
}

func failsRule(rec doc.Record, field string) bool { return len(ruleReasons(rec, field)) > 0 }

// overrulesFromForm returns the rules for which a submitted review form has a reason, under the key "overrule.ID".
func overrulesFromForm(result doc.Result, form url.Values) (overrules []doc.Overrule) {
	for _, f := range result.FailedRules {
		if reason := strings.TrimSpace(form.Get("overrule." + f.ID)); reason != "" {
			overrules = append(overrules, doc.Overrule{ID: f.ID, Reason: reason})
		}
	}
	return overrules
}

// overrulingEvents describes the rules that the revision rec has overruled.
func overrulingEvents(rec doc.Record) (events []ui.Event) {
	for _, o := range rec.Overrulings() {
		if o.At.Equal(rec.UpdatedAt) {
			events = append(events, ui.Event{Key: "overruled", Subject: o.Message, Note: o.Reason})
		}
	}
	return events
}
