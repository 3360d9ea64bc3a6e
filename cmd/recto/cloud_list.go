package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/terminal"
)

// listCloud shows the models, what may leave for them, and what that may cost.
func listCloud(ctx context.Context, s streams, c *client.Client, asJSON bool) error {
	st, err := c.Cloud(ctx)
	if err != nil {
		return err
	}
	if asJSON {
		return printJSON(s.out, st)
	}
	p := func(format string, a ...any) { terminal.Fprintf(s.out, format+"\n", a...) }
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
	listModels(p, st)
	p("what may leave the site")
	for _, r := range now.Policy.Rules {
		p("  %s=%s", showSelector(r.Type, r.Field, r.Source), r.Allow)
	}
	if len(now.Policy.Rules) == 0 {
		p("  nothing; allow it with recto cloud policy invoice=text")
	}
	p("what it may cost")
	for _, u := range st.Caps {
		name := strings.Replace(showSelector(u.Per, u.Type, u.Source), "all", "", 1)
		p("  %s=%s, at most %s of it spent", name, money(u.Micros, now.Currency), money(u.Spent, now.Currency))
	}
	if len(st.Caps) == 0 {
		p("  nothing; allow it with recto cloud caps month=10")
	}
	if len(now.Wait) > 0 {
		p("what may wait")
	}
	for _, w := range now.Wait {
		name := showSelector(w.Type, "", w.Source)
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

// listModels shows the models, and of one that is on what is wrong with it.
func listModels(p func(string, ...any), st doc.CloudStatus) {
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
			price = fmt.Sprintf("%s / %s a million tokens", money(m.Prices.In, now.Currency), money(m.Prices.Out, now.Currency))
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

// proofCloud says how far reviews prove what models answer.
func proofCloud(ctx context.Context, s streams, c *client.Client, asJSON bool) error {
	all, err := c.CloudProofs(ctx)
	if err != nil {
		return err
	}
	if asJSON {
		return printJSON(s.out, all)
	}
	if len(all) == 0 {
		_, err = fmt.Fprintln(s.out, "no model that is on was asked about a document that somebody has reviewed")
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
		if _, err = terminal.Fprintf(s.out, "%s, %s: %d of %d reviewed answers right, %d suppliers; %s\n", x.Provider, x.Type, x.Right, x.Answers, x.Vendors, next); err != nil {
			return err
		}
	}
	return nil
}

// sayNext says what to do with a model that was added.
func sayNext(ctx context.Context, s streams, c *client.Client, name string) error {
	st, err := c.Cloud(ctx)
	if err != nil {
		return err
	}
	first := "recto cloud test " + name
	if p, ok := st.Settings.Candidate(name); ok && !p.LAN && !st.Keys[p.Name] {
		first = "recto cloud key " + name + ", then " + first
	}
	_, err = terminal.Fprintf(s.out, "next: %s, then recto cloud on %s; or try it first on reviewed documents: recto cloud trial %s\n", first, name, name)
	return err
}

// askedWeeks are those that a terminal has room for.
const askedWeeks = 8

// askedCloud says about how many of the documents that were read models were asked.
func askedCloud(ctx context.Context, s streams, c *client.Client, asJSON bool) error {
	share, err := c.AskedShare(ctx, askedWeeks)
	if err != nil {
		return err
	}
	if asJSON {
		return printJSON(s.out, share)
	}
	if len(share.Types) == 0 {
		_, err = fmt.Fprintf(s.out, "no model was asked about a document of the last %d weeks\n", askedWeeks)
		return err
	}
	w := tabwriter.NewWriter(s.out, 0, 0, 2, ' ', tabwriter.AlignRight)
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
