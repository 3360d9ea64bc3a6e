package ui

import (
	"cmp"
	"regexp"
)

// Remedy is a link to the control that does what a command in a message of the node does.
type Remedy struct {
	Href  string
	Label string // message key
}

// remedies maps commands to their controls. The first match applies, and $1 is the name of a model. The messages that
// pages show leave these commands out.
var remedies = []struct {
	command *regexp.Regexp
	Remedy
}{
	{regexp.MustCompile(`recto llm models (?:key|confirms) ([a-z0-9._-]+)`), Remedy{"/cloud?edit=$1#add", "remedy.edit_model"}},
	{regexp.MustCompile(`recto llm models replace ([a-z0-9._-]+)`), Remedy{"/cloud#replace-$1", "remedy.replace"}},
	{regexp.MustCompile(`recto llm setup|recto llm models add \S+ --(?:model|endpoint|price-in)`), Remedy{"/cloud?setup=1#setup", "cloud.setup"}},
	{regexp.MustCompile(`recto llm limits`), Remedy{"/cloud#limits", "remedy.limits"}},
	{regexp.MustCompile(`recto llm policy`), Remedy{"/cloud#rules", "remedy.rules"}},
	{regexp.MustCompile(`recto llm route`), Remedy{"/cloud#routes", "remedy.routes"}},
	{regexp.MustCompile(`recto llm resume`), Remedy{"/cloud#stopped", "cloud.resume"}},
	{regexp.MustCompile(`recto llm(?: models (?:on|off|test|confirms|add --timeout)\b|$)`), Remedy{"/cloud#models", "remedy.models"}},
}

// findRemedy returns the link for the command in an English message, or nil if the message has none or no control
// replaces it.
func findRemedy(message string) *Remedy {
	for _, r := range remedies {
		if match := r.command.FindStringSubmatchIndex(message); match != nil {
			return &Remedy{string(r.command.ExpandString(nil, r.Href, message, match)), r.Label}
		}
	}
	return nil
}

// ModelStatus states why a document waits for a language model, or lacks its answer.
type ModelStatus struct {
	Model   string
	Cause   string // completes the message key "model_cause."
	Waiting bool
	Message string // in English; empty unless the user may change the settings that it names
}

// Remedy returns the link to the control that ends the cause, or nil if the user may not use it.
func (s ModelStatus) Remedy() *Remedy {
	if s.Message == "" {
		return nil
	}
	return cmp.Or(findRemedy(s.Message), &Remedy{"/cloud#models", "remedy.models"})
}
