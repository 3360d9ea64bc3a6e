// Package measures doubts a number of a user's type that was copied from the page although its field asks for another
// unit, scale or sign, whichever reader copied it.
package measures

import (
	"math"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/measure"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// CheckValues returns fs, the fields of a document of type t, with accept.OtherUnit on each number and cell that lacks a
// conversion, and under a schema with accept.AssumedScale on each whose scale is open. It can be repeated after the values have changed.
func CheckValues(t doc.Type, fs []doc.Field, pages []doc.Page) []doc.Field {
	if len(t.Schema) == 0 && !types.IsCustom(t) {
		return fs
	}
	fs, d := slices.Clone(fs), &document{pages: pages}
	for i := range fs {
		f := &fs[i]
		s, _ := t.Field(f.Name)
		if f.Type == doc.Table {
			d.checkTable(s, f)
		} else if isCheckable(*f) {
			if r := measure.NewRequest(s); d.lacksConversion(r, *f) && !d.printsInUnit(r, *f) {
				accept.Record(f, accept.OtherUnit)
			}
		}
	}
	if len(t.Schema) > 0 {
		d.doubtAssumedScales(t, fs)
	}
	return fs
}

// isCheckable reports whether f is a located number that no reviewer has vouched for.
func isCheckable(f doc.Field) bool {
	return (f.Type == doc.Number || f.Type == doc.Money) && f.Box != nil && numberOf(f.Value) != 0 &&
		f.Source != doc.FromPerson && !accept.Has(f, accept.Reviewed) && !accept.Has(f, accept.LayoutConfirmed)
}

func numberOf(canonical string) float64 {
	n, _ := strconv.ParseFloat(canonical, 64) // 0 if it is empty or out of range
	return n
}

func (d *document) checkTable(s doc.FieldSpec, table *doc.Field) {
	requests := map[string]measure.Request{}
	for _, column := range s.Columns {
		if r := measure.NewRequest(column); !r.IsOpen() {
			requests[column.Name] = r
		}
	}
	if len(requests) == 0 || accept.Has(*table, accept.LayoutConfirmed) || accept.Has(*table, accept.TableReviewed) {
		return
	}
	accept.ForCells(table, func(cell *doc.Field) {
		if r, isAsked := requests[cell.Name]; isAsked && isCheckable(*cell) && d.lacksConversion(r, *cell) {
			accept.Record(cell, accept.OtherUnit)
			accept.Record(table, accept.OtherUnit)
		}
	})
}

// lacksConversion reports whether f is the number in its place, while r asks for another unit, scale or sign.
func (d *document) lacksConversion(r measure.Request, f doc.Field) bool {
	n, figures := numberOf(f.Value), d.figuresAt(f)
	return len(figures) > 0 && !slices.ContainsFunc(figures, func(p figure) bool {
		hasUnit := r.IsOpen() || !p.isBare || !r.NeedsConversion(measure.UnitsAfter(p.after).OrLabel(p.label, d.headingOf(p)))
		return hasUnit && r.AllowsSign(measure.SideAfter(p.digits, p.after), n) && d.hasScale(r, p, math.Abs(n))
	})
}

// hasScale reports whether n, the magnitude of p with or without its multiplier, may be in the scale that r asks for.
func (d *document) hasScale(r measure.Request, p figure, n float64) bool {
	factor, isUnclear := measure.MultiplierAfter(p.after)
	isMillions := measure.IsAmountInMillions(p.row.Text, p.start, p.start+len(p.digits))
	switch {
	case isUnclear && !isMillions || r.HasUnit():
		return true
	case r.Scale == 0: // package value doubts the other multipliers
		return factor == 1 || !p.isBare || r.IsVerbatim || !isMillions && len(value.FindCurrencies(p.after, value.Hints{})) == 0
	case factor > 1:
		return p.isBare && factor == r.Scale || !p.isBare && r.Scale == 1
	case r.Scale < 1:
		return value.DecimalsIn(p.digits) != value.UsualDecimals || measure.NamesFraction(p.row.Text+" "+d.headingOf(p))
	}
	if stated := d.scaleOf(r, p); stated != 0 {
		return stated == r.Scale
	}
	return r.Scale == 1 || n < r.Scale || len(d.findStatements()) > 0
}

// printsInUnit reports whether the document also prints the number f in the unit that r asks for, as in "24 hours" and
// "24 months". f may then have been located in the wrong place.
func (d *document) printsInUnit(r measure.Request, f doc.Field) bool {
	return slices.ContainsFunc(d.text().Rows, func(row *layout.Row) bool {
		return slices.ContainsFunc(findFigures(row, math.Abs(numberOf(f.Value))), func(p figure) bool {
			return p.isBare && r.AsksFor(measure.UnitsAfter(p.after).OrLabel(p.label, d.headingOf(p)))
		})
	})
}
