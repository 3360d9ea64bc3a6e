package health

import "fmt"

// BrokenRule is a rule that fails on every document, because it is invalid or cannot read a reference list.
type BrokenRule struct {
	Type         string
	Rule         int    // 1-based
	List         string // empty if the rule is invalid
	Column       string // set if the list lacks this column
	IsUnreadable bool   // the list exists, but its content cannot be loaded
	WantedType   string // set if the column exists, but has another type
}

// checkRuleLists reports the rules that are invalid or cannot read their list.
func (l *problemList) checkRuleLists(broken []BrokenRule) {
	const (
		missing    = "Rule %d of the type %s uses the list %s, which does not exist, so documents wait for review: import the list, or change the rule."
		unreadable = "Rule %d of the type %s uses the list %s, whose content cannot be read: import the list again."
		noColumn   = "Rule %d of the type %s uses the column %s, which the list %s lacks: import a list with that column, or change the rule."
		otherType  = "Rule %d of the type %s cannot read the column %s of the list %s, which has another type: import the list again, or change the rule."
		invalid    = "Rule %d of the type %s is not valid, so documents wait for review: test the type's rules to see the cause, and correct the rule."
	)
	for _, b := range broken {
		id := fmt.Sprintf("%s/%d/%s/%s", b.Type, b.Rule, b.List, b.Column)
		switch {
		case b.List == "":
			l.add(Queue, Warning, "rule_invalid", nil, invalid, b.Rule, b.Type).ID += id
		case b.WantedType != "":
			l.add(Queue, Warning, "list_column_type", nil, otherType, b.Rule, b.Type, b.Column, b.List).ID += id
		case b.IsUnreadable:
			l.add(Queue, Warning, "list_unreadable", nil, unreadable, b.Rule, b.Type, b.List).ID += id
		case b.Column != "":
			l.add(Queue, Warning, "list_column_missing", nil, noColumn, b.Rule, b.Type, b.Column, b.List).ID += id
		default:
			l.add(Queue, Warning, "list_missing", nil, missing, b.Rule, b.Type, b.List).ID += id
		}
	}
}
