package doctypes

import (
	"cmp"
	"context"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/doctypes"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/result"
	"github.com/recto-edge/recto/node/rules"
	"github.com/recto-edge/recto/ui"
)

// Lists provides the reference lists that rules can use.
type Lists interface {
	reflist.Source
	// Infos returns the lists that the access scope in ctx may see.
	Infos(ctx context.Context) ([]reflist.Info, error)
}

// testRules adds to each row of view the recent documents of t whose stored values fail its rule.
func (p *TypePage) testRules(r *api.Request, t doc.Type, view *ui.TypeRules) error {
	set, err := rules.Compile(t)
	if err != nil || len(t.Rules) == 0 || !r.Principal().May(auth.Read) {
		return err
	}
	recent, err := p.Documents.List(r.Context(), doc.Query{Type: t.Name, Limit: doctypes.MaxTried})
	if err != nil {
		return err
	}
	for _, summary := range recent.Documents {
		rec, err := p.Documents.Get(r.Context(), summary.ID)
		if err != nil && doc.CodeOf(err) != doc.NotFound {
			return err
		}
		if err != nil || rec.Result == nil || rec.Result.Type != t.Name || !lifecycle.IsCurrent(rec) {
			continue
		}
		view.Documents++
		in := result.RuleInput(t, typechange.WithCurrentNames(rec, t).Result.Fields, rec.ReceivedAt, p.Lists)
		failures := set.Judge(r.Context(), in)
		for i, row := range view.Rows {
			if k := slices.IndexFunc(failures, func(f rules.Failure) bool { return f.Rule == ruleOf(row) }); k >= 0 {
				failing := ui.FailingDocument{ID: string(rec.ID), Name: cmp.Or(rec.Name, string(rec.ID)), Cause: r.Translate(failures[k].Cause)}
				view.Rows[i].Failing = append(row.Failing, failing)
			}
		}
	}
	for i, row := range view.Rows {
		view.Rows[i].IsTested = row.Check != ""
	}
	view.Tested = t.Version()
	return nil
}

// addRulesHelp adds the names that the rules of t can use, and examples with those names.
func (p *TypePage) addRulesHelp(ctx context.Context, t doc.Type, view *ui.TypeRules) (err error) {
	var lists []reflist.Info
	if p.Lists != nil {
		if lists, err = p.Lists.Infos(ctx); err != nil {
			return err
		}
	}
	for _, l := range lists {
		view.Lists = append(view.Lists, ui.RuleList{Name: l.Name, Columns: l.Columns})
	}
	for _, f := range t.Fields {
		if f.Type != doc.Table {
			view.Fields = append(view.Fields, f.Name)
		}
		for _, column := range f.Columns {
			view.Fields = append(view.Fields, f.Name+"."+column.Name)
		}
	}
	view.Examples = ruleExamples(t, lists)
	return nil
}
