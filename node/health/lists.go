package health

import "fmt"

// BrokenRule is a rule that fails on every document, because it cannot read a reference list.
type BrokenRule struct {
	Type         string
	Rule         int // 1-based
	List         string
	Column       string // set if the list lacks this column
	IsUnreadable bool   // the list exists, but its content cannot be loaded
}

// checkRuleLists reports the rules that cannot read their list.
func (l *problemList) checkRuleLists(broken []BrokenRule) {
	const (
		missing    = "Rule %d of the type %s uses the list %s, which does not exist, so documents wait for review: import the list, or change the rule."
		unreadable = "Rule %d of the type %s uses the list %s, whose content cannot be read: import the list again."
		noColumn   = "Rule %d of the type %s uses the column %s, which the list %s lacks: import a list with that column, or change the rule."
	)
	for _, b := range broken {
		id := fmt.Sprintf("%s/%d/%s/%s", b.Type, b.Rule, b.List, b.Column)
		switch {
		case b.IsUnreadable:
			l.add(Queue, Warning, "list_unreadable", nil, unreadable, b.Rule, b.Type, b.List).ID += id
		case b.Column != "":
			l.add(Queue, Warning, "list_column_missing", nil, noColumn, b.Rule, b.Type, b.Column, b.List).ID += id
		default:
			l.add(Queue, Warning, "list_missing", nil, missing, b.Rule, b.Type, b.List).ID += id
		}
	}
}
