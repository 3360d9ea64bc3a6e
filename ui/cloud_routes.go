package ui

import "time"

// ModelRouting is the part of the LLM settings page that shows the routes of models.
type ModelRouting struct {
	Routes   []ModelRoute
	Warnings []string
	Steps    []RouteStep // for the documents that have arrived since Since
	Since    time.Time
	// LacksDefault means that no model reads the types without a route.
	LacksDefault bool
}

// ModelRoute is the order in which models are asked about the documents of a type.
type ModelRoute struct {
	Type, Title string // empty: all types without a route of their own
	Models      []RouteModel
	Compare     bool
	IsDefault   bool // no route is set, so the models only stand in for each other
}

// RouteModel is a model of a route. For an external model, it has what the model receives.
type RouteModel struct {
	Name       string
	On, LAN    bool
	Level      string // as EgressRule.Form
	Exceptions []EgressRule
}

// RouteStep holds what one step of a route has done, as in doc.StepStatistics.
type RouteStep struct {
	Type, Model, Cost                                         string
	Number, Asked, Failed, Ended, Agreed, Reviewed, Corrected int
}

// RouteForm holds the values of the form that sets or evaluates a route.
type RouteForm struct {
	Type    string
	Steps   []string // names of models; empty for an unused step
	Compare bool
	Error   string
}

// Number returns the position of the step with the given index.
func (RouteForm) Number(index int) int { return index + 1 }

// DeferralRule is a daily time window to which LLM requests are deferred.
type DeferralRule struct {
	LLMSelector
	Priority, From, Due string
}
