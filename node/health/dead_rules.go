package health

// DeadRuleKind is the kind of setting that a DeadRule belongs to.
type DeadRuleKind int

// The kinds of dead rules.
const (
	DeadModelRule  DeadRuleKind = iota // a policy rule, a spending limit or a deferral rule
	DeadRoute                          // a route of models
	DeadScope                          // the access scope of a user or key
	DeadConnection                     // the filter of a connection, or its scopes of groups
)

// DeadRule is a stored setting that names a type, field or source that does not exist.
type DeadRule struct {
	Kind    DeadRuleKind
	Name    string // of the rule, the user, the key or the connection
	Missing string // what does not exist; empty for DeadModelRule
}

// checkDeadRules reports the settings that can never match.
func (l *problemList) checkDeadRules(dead []DeadRule) {
	const (
		modelRule  = "The rule %q of the language models names something that does not exist, so it restricts all documents and permits nothing: replace or remove it."
		route      = "A route of the language models is for the type %s, which does not exist: remove the route."
		scope      = "The access scope of %s names %s, which does not exist and so allows nothing: correct the scope."
		connection = "The connection %s names %s, which does not exist and so selects nothing: edit the connection."
	)
	for _, d := range dead {
		format, args := connection, []any{d.Name, d.Missing}
		switch d.Kind {
		case DeadModelRule:
			format, args = modelRule, args[:1]
		case DeadRoute:
			format, args = route, args[1:]
		case DeadScope:
			format = scope
		}
		l.add(Connections, Warning, "rule_never_matches", nil, format, args...).ID += d.Name + "/" + d.Missing
	}
}
