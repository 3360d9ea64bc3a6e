package llm

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// printLLMSettings prints the providers, the egress rules, the spending limits, the deferral rules and any
// warnings.
func printLLMSettings(ctx context.Context, s cli.Session, c *client.Client, asJSON bool) error {
	st, err := c.Cloud(ctx)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, st)
	}
	p := func(format string, a ...any) { terminal.Fprintf(s.Out, format+"\n", a...) }
	now := st.Settings
	if st.Stopped != nil {
		p("STOPPED by %s on %s: nothing leaves; recto cloud resume ends that", st.Stopped.By, st.Stopped.At.Format("2006-01-02 15:04 MST"))
	}
	if len(now.Providers) == 0 {
		var names []string
		for _, one := range st.Presets {
			names = append(names, one.Name)
		}
		p("no model is asked, and nothing leaves. Add one: recto cloud add NAME; prepared are %s", strings.Join(names, ", "))
		return nil
	}
	printProviders(p, st)
	p("what may leave the site")
	for _, r := range now.Policy.Rules {
		p("  %s=%s", formatSelector(r.Type, r.Field, r.Source), r.Allow)
	}
	if len(now.Policy.Rules) == 0 {
		p("  nothing; allow it with recto cloud policy invoice=text")
	}
	p("what it may cost")
	for _, u := range st.Caps {
		name := strings.Replace(formatSelector(u.Per, u.Type, u.Source), "all", "", 1)
		p("  %s=%s, at most %s of it spent", name, formatMicros(u.Micros, now.Currency), formatMicros(u.Spent, now.Currency))
	}
	if len(st.Caps) == 0 {
		p("  nothing; allow it with recto cloud caps month=10")
	}
	if len(now.Wait) > 0 {
		p("what may wait")
	}
	for _, w := range now.Wait {
		name := formatSelector(w.Type, "", w.Source)
		if w.Priority != "" {
			name += ":" + string(w.Priority)
		}
		p("  %s=%s-%s", name, w.From, w.Due)
	}
	for _, w := range st.Warnings {
		p("! %s", w)
	}
	return nil
}

// printProviders prints a line for each LLM provider using p, and the current error of each enabled provider that
// has one.
func printProviders(p func(string, ...any), st doc.CloudStatus) {
	now := st.Settings
	p("models")
	for i, m := range slices.Concat(now.Providers, now.Trying) {
		state, where := "off", "outside"
		switch {
		case i >= len(now.Providers):
			state = "changed, not approved"
		case m.On:
			state = "on"
		}
		if m.LAN {
			where = "on the LAN"
		}
		price := "price not known: refused"
		switch {
		case m.Prices != nil:
			price = fmt.Sprintf("%s / %s a million tokens", formatMicros(m.Prices.In, now.Currency), formatMicros(m.Prices.Out, now.Currency))
		case m.LAN:
			price = "free"
		}
		p("  %-3s  %-12s %s, %s, %s, %s", state, m.Name, m.Model, m.URL, where, price)
		if k := slices.IndexFunc(st.Models, func(c doc.Connection) bool { return state == "on" && c.Name == m.Name && c.Cause != nil }); k >= 0 {
			since := ""
			if at := st.Models[k].Since; at != nil {
				since = " since " + at.Format("2006-01-02 15:04 MST")
			}
			p("       %s%s: %s", st.Models[k].State, since, st.Models[k].Cause.Error())
		}
	}
	if st.Unanswered > 0 {
		p("! documents that no model answered about: %d; ask again with recto cloud again", st.Unanswered)
	}
}

// printModelValidation prints how far reviews have validated each model's responses.
func printModelValidation(ctx context.Context, s cli.Session, c *client.Client, asJSON bool) error {
	all, err := c.CloudProofs(ctx)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, all)
	}
	if len(all) == 0 {
		_, err = fmt.Fprintln(s.Out, "no model that is on was asked about a document that somebody has reviewed")
		return err
	}
	for _, x := range all {
		next := x.Why
		switch {
		case x.Holds:
			next = fmt.Sprintf("%.0f of 100 answers are accepted without review", 100*x.Accepted)
		case x.Missing > 0:
			next = fmt.Sprintf("answers are suggestions until documents of %d more suppliers are reviewed, if all answers are right", x.Missing)
		}
		if _, err = terminal.Fprintf(s.Out, "%s, %s: %d of %d reviewed answers right, %d suppliers; %s\n", x.Provider, x.Type, x.Right, x.Answers, x.Vendors, next); err != nil {
			return err
		}
	}
	return nil
}

// printProviderNextSteps prints the commands to run after adding the named provider.
func printProviderNextSteps(ctx context.Context, s cli.Session, c *client.Client, name string) error {
	st, err := c.Cloud(ctx)
	if err != nil {
		return err
	}
	first := "recto cloud test " + name
	if p, ok := st.Settings.Candidate(name); ok && !p.LAN && !st.Keys[p.Name] {
		first = "recto cloud key " + name + ", then " + first
	}
	_, err = terminal.Fprintf(s.Out, "next: %s, then recto cloud on %s; or try it first on reviewed documents: recto cloud trial %s\n", first, name, name)
	return err
}

// usageWeeks is the number of weeks of LLM usage that fit in a terminal.
const usageWeeks = 8

// printLLMUsage prints how many of the processed documents needed an LLM request, by type and week.
func printLLMUsage(ctx context.Context, s cli.Session, c *client.Client, asJSON bool) error {
	share, err := c.AskedShare(ctx, usageWeeks)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, share)
	}
	if len(share.Types) == 0 {
		_, err = fmt.Fprintf(s.Out, "no model was asked about a document of the last %d weeks\n", usageWeeks)
		return err
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintf(w, "asked of read, week from\t%s\t\n", strings.Join(share.Weeks, "\t"))
	for _, t := range share.Types {
		cells := make([]string, len(t.Read))
		for n, read := range t.Read {
			if read > 0 {
				cells[n] = fmt.Sprintf("%d of %d", t.Asked[n], read)
			}
		}
		fmt.Fprintf(w, "%s\t%s\t\n", t.Type, strings.Join(cells, "\t"))
	}
	return w.Flush()
}
