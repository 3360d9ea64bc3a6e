package alerts

import (
	"fmt"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/connect"
)

// translator formats alert texts in one language.
type translator struct{ connect.Language }

// format returns the translated alert text with the given name, formatted with args.
func (in translator) format(name string, args ...any) string {
	text := in.Word("alarm", name)
	if len(args) == 0 {
		return text
	}
	return fmt.Sprintf(text, args...)
}

// plural returns the singular or plural form of the named text for the count n.
func (in translator) plural(name string, n int) string {
	if n == 1 {
		return in.format(name + "_one")
	}
	return in.format(name+"_other", n)
}

// localiseProblems prepares problems for an alert message, modifying all in place and returning it. It replaces
// each problem's name with a display name, such as "Webhook erp", and translates its text.
func (in translator) localiseProblems(all []connect.Problem) []connect.Problem {
	for i, x := range all {
		kind := "Recto"
		if x.Kind != "" {
			kind = in.Word("connection_kind", x.Kind)
		} else if x.Name != "" {
			kind = in.format("node")
		}
		all[i].Name, all[i].Text = strings.TrimSpace(kind+" "+x.Name), in.Said(x.Text)
	}
	return all
}

// composeSummary builds the daily summary of the review backlog and current problems. The message has no lines if
// there is nothing to report.
func (in translator) composeSummary(backlog connect.ReviewBacklog, problems []connect.Problem, loc *time.Location) message {
	var m message
	if backlog.Review > 0 {
		m.subject = in.plural("review", backlog.Review)
		line := m.subject + "."
		if !backlog.Oldest.IsZero() {
			line += " " + in.format("oldest", in.Day(backlog.Oldest.In(loc)))
		}
		m.lines = append(m.lines, line)
	}
	if backlog.Failed > 0 {
		m.lines = append(m.lines, in.plural("failed", backlog.Failed))
	}
	for _, x := range problems {
		m.lines = append(m.lines, fmt.Sprintf("%s: %s", x.Name, x.Text))
	}
	switch {
	case m.subject != "":
	case len(problems) == 1:
		m.subject = in.format("trouble", problems[0].Name)
	case len(problems) > 1:
		m.subject = in.format("troubles", len(problems))
	default:
		m.subject = strings.TrimSuffix(in.plural("failed", backlog.Failed), ".")
	}
	return m
}
