package measures

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/measure"
)

// doubtAssumedScales records accept.AssumedScale on each number and cell in fs that was copied from below a statement such as
// "in thousands", although its property leaves the scale open. It records nothing if a text value returns that statement.
func (d *document) doubtAssumedScales(t doc.Type, fs []doc.Field) {
	if !slices.ContainsFunc(fs, hasNumber) || len(d.findStatements()) == 0 || slices.ContainsFunc(fs, statesScale) {
		return
	}
	for i := range fs {
		f := &fs[i]
		s, _ := t.Field(f.Name)
		switch {
		case isScaleSettled(s):
		case f.Type != doc.Table:
			if r := measure.NewRequest(s); isCheckable(*f) && d.assumesScale(r, *f) {
				accept.Record(f, accept.AssumedScale)
			}
		case !accept.Has(*f, accept.LayoutConfirmed) && !accept.Has(*f, accept.TableReviewed):
			d.doubtScalesOfCells(s, f)
		}
	}
}

func (d *document) doubtScalesOfCells(s doc.FieldSpec, table *doc.Field) {
	open := map[string]measure.Request{}
	for _, column := range s.Columns {
		if !isScaleSettled(column) {
			open[column.Name] = measure.NewRequest(column)
		}
	}
	accept.ForCells(table, func(cell *doc.Field) {
		if r, isOpen := open[cell.Name]; isOpen && isCheckable(*cell) && d.assumesScale(r, *cell) {
			accept.Record(cell, accept.AssumedScale)
		}
	})
}

func hasNumber(f doc.Field) bool { return f.Type == doc.Table || isCheckable(f) }

// statesScale reports whether the text f, or a text cell of the table f, names a scale.
func statesScale(f doc.Field) bool {
	return f.Type == doc.Text && len(measure.ScalesIn(f.Value)) > 0 ||
		slices.ContainsFunc(f.Rows, func(row []doc.Field) bool { return slices.ContainsFunc(row, statesScale) })
}

// isScaleSettled reports whether the property s names a scale or a unit, or asks for the number as it is printed.
func isScaleSettled(s doc.FieldSpec) bool {
	r := measure.NewRequest(s)
	return r.Scale != 0 || r.IsVerbatim || r.HasUnit() || len(measure.ScalesIn(strings.ReplaceAll(s.Name, "_", " ")+" "+s.Title+" "+s.Description)) > 0
}

// assumesScale reports whether f is the bare number in its place, while the page states a scale for that place.
func (d *document) assumesScale(r measure.Request, f doc.Field) bool {
	figures := d.figuresAt(f)
	return len(figures) > 0 && !slices.ContainsFunc(figures, func(p figure) bool {
		isPercentage := strings.HasPrefix(strings.TrimSpace(p.after), "%")
		return !p.isBare || isPercentage || yearOrZeros.MatchString(p.digits) || d.scaleOf(r, p) <= 1 || !r.TakesPageScale(d.headingOf(p))
	})
}
