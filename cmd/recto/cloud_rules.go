package main

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/terminal"
)

// selector reads TYPE.FIELD@SOURCE, each part optional; "all" is every type.
func selector(text string) (docType, field, source string) {
	text, source, _ = strings.Cut(text, "@")
	docType, field, _ = strings.Cut(text, ".")
	if docType == "all" {
		docType = ""
	}
	return docType, field, source
}

func showSelector(docType, field, source string) string {
	out := docType
	if out == "" {
		out = "all"
	}
	if field != "" {
		out += "." + field
	}
	if source != "" {
		out += "@" + source
	}
	return out
}

// setRules changes the rules for what may leave.
func setRules(now *doc.CloudSettings, args []string) error {
	for _, a := range args {
		what, form, ok := strings.Cut(a, "=")
		if !ok {
			return fmt.Errorf("%q is no rule like invoice=text", a)
		}
		r := doc.CloudRule{Allow: doc.CloudForm(form)}
		r.Type, r.Field, r.Source = selector(what)
		rules := &now.Policy.Rules
		*rules = slices.DeleteFunc(*rules, func(o doc.CloudRule) bool {
			return o.Type == r.Type && o.Field == r.Field && o.Source == r.Source
		})
		if form != "" {
			*rules = append(*rules, r)
		}
	}
	return nil
}

// setCaps changes what questions may cost.
func setCaps(now *doc.CloudSettings, args []string) error {
	for _, a := range args {
		what, amount, ok := strings.Cut(a, "=")
		if !ok {
			return fmt.Errorf("%q is no cap like month=10", a)
		}
		var c doc.CloudCap
		// The first part is the time: day.receipt@folder.
		c.Per, c.Type, c.Source = selector(what)
		now.Caps = slices.DeleteFunc(now.Caps, func(o doc.CloudCap) bool { return o.Per == c.Per && o.Type == c.Type && o.Source == c.Source })
		if amount == "" {
			continue
		}
		var err error
		if c.Micros, err = micros(amount); err != nil {
			return err
		}
		now.Caps = append(now.Caps, c)
	}
	return nil
}

// setWait changes which documents may wait for answers.
func setWait(now *doc.CloudSettings, args []string) error {
	for _, a := range args {
		what, hours, ok := strings.Cut(a, "=")
		if !ok {
			return fmt.Errorf("%q is no rule like invoice=20:00-07:00", a)
		}
		var w doc.CloudWait
		what, priority, _ := strings.Cut(what, ":")
		w.Priority = doc.Priority(priority)
		w.Type, _, w.Source = selector(what)
		now.Wait = slices.DeleteFunc(now.Wait, func(o doc.CloudWait) bool {
			return o.Type == w.Type && o.Source == w.Source && o.Priority == w.Priority
		})
		if hours == "" {
			continue
		}
		if w.From, w.Due, ok = strings.Cut(hours, "-"); !ok {
			return fmt.Errorf("%q names no hours like 20:00-07:00", hours)
		}
		now.Wait = append(now.Wait, w)
	}
	return nil
}

func forecastCloud(ctx context.Context, s streams, c *client.Client, args []string, asJSON bool) error {
	n, err := strconv.Atoi(args[0])
	if err != nil {
		return fmt.Errorf("%q is no number of documents", args[0])
	}
	f, err := c.ForecastCloud(ctx, strings.Join(args[1:], ""), n)
	if err != nil {
		return err
	}
	if asJSON {
		return printJSON(s.out, f)
	}
	p := func(format string, a ...any) { terminal.Fprintf(s.out, format+"\n", a...) }
	if f.Seen == 0 {
		p("no such document was read in the last 30 days, so nothing is known")
		return nil
	}
	took := ""
	if f.Minutes > 0 {
		took = fmt.Sprintf(", answered in about %.0f min", math.Ceil(f.Minutes))
	}
	p("%d documents would bring about %d questions for %s%s", f.Documents, f.Questions, money(f.Micros, f.Currency), took)
	p("by %d documents of the last 30 days", f.Seen)
	if f.Enough > 0 {
		p("! %s are left of a cap: that is enough for about %d of them; see recto cloud caps", money(*f.Left, f.Currency), f.Enough)
	}
	return nil
}
