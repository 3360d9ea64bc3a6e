package template

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/rules/heading"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file decides whether several confirmed documents agree on a value. An invoice is accepted after one confirmed
// document, because its arithmetic and its supplier are checked too. Other documents have only their layout.

// minWitnesses is the number of confirmed documents that must agree on a value.
const minWitnesses = 2

// IsForm reports whether only the agreement of confirmed documents can vouch for the values of t. That is so for the
// types that rely on layouts, unless they have a due date and are therefore checked like invoices.
func IsForm(t doc.Type) bool {
	return types.ReliesOnLayouts(t.Name) && !slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool { return f.Role() == doc.RoleDueDate })
}

// Agreement is the result of comparing a document with the confirmed documents in its layout.
type Agreement struct {
	// Change is the way in which the document differs from the confirmed ones. If it does, Fields is empty.
	Change Change
	// Fields reports, by name, whether the confirmed documents agree on the extracted value.
	Fields map[string]bool
}

// Agree compares a document of type t with its samples. r is the result of Read, and fs are the extracted fields.
// Agree sets r.Witnesses.
func (m *Match) Agree(t doc.Type, h value.Hints, r *Reading, fs []doc.Field) Agreement {
	samples := slices.DeleteFunc(slices.Clone(m.Samples), func(s *Sample) bool { return s.Outline == nil || !s.HasValues() })
	if len(samples) < minWitnesses {
		return Agreement{}
	}
	if change := m.page.compareOutline(t, h, samples, fs); change != Unchanged {
		return Agreement{Change: change}
	}
	if m.HasOtherTitle() {
		return Agreement{Change: NewMark}
	}
	agreed := map[string]bool{}
	var used []*Sample
	for _, spec := range t.Fields {
		if !t.RequiresVerified(spec.Name) {
			continue
		}
		trusted := sinceCorrection(samples, spec.Name)
		own := slices.DeleteFunc(slices.Clone(fs), func(f doc.Field) bool { return f.Name != spec.Name })
		if len(own) == 0 && !mayLack(samples, trusted, spec.Name) || len(own) > 0 && r.IsDoubted(spec.Type) && !m.IsScan() {
			return Agreement{Change: OtherText}
		}
		if len(own) == 0 {
			continue
		}
		if witnesses := m.findWitnesses(trusted, spec, h, own); len(witnesses) >= minWitnesses {
			agreed[spec.Name], used = true, append(used, witnesses[:minWitnesses]...)
		}
	}
	r.Witnesses = slices.DeleteFunc(samples, func(s *Sample) bool { return !slices.Contains(used, s) })
	return Agreement{Fields: agreed}
}

// sinceCorrection returns the samples that confirm a field, newest first, back to its latest correction. Earlier
// samples count only as long as their reviewers corrected the same mistake, as happens when documents arrive together.
func sinceCorrection(samples []*Sample, field string) (out []*Sample) {
	var correction *fieldSample
	for _, s := range samples {
		f := s.Fields[field]
		if table, ok := s.Outline.Tables[field]; ok {
			if out = append(out, s); table.Corrected {
				break
			}
		}
		if f == nil {
			continue
		}
		if correction != nil && !correction.hasSameMistake(f) {
			break
		}
		if out = append(out, s); f.Wrong != "" {
			correction = f
		}
	}
	return out
}

// hasSameMistake reports whether the replaced values of f and other stood in the same place.
func (f *fieldSample) hasSameMistake(other *fieldSample) bool {
	return slices.ContainsFunc(f.WrongSlots, func(a slot) bool {
		return slices.ContainsFunc(other.WrongSlots, func(b slot) bool {
			return a.Label == b.Label && min(value.Abs(a.X0-b.X0), value.Abs(a.X1-b.X1)) <= maxColumnShift
		})
	})
}

// mayLack reports whether a document may lack a field: no sample has a value, or enough trusted samples lack one too.
func mayLack(samples, trusted []*Sample, field string) bool {
	has := func(s *Sample) bool { _, isTable := s.Outline.Tables[field]; return isTable || s.Value(field) != "" }
	lacking := slices.DeleteFunc(slices.Clone(trusted), has)
	return len(lacking) >= minWitnesses || !slices.ContainsFunc(samples, func(s *Sample) bool { return has(s) || s.isCorrected(field) })
}

// findWitnesses returns the samples that agree on the extracted values of a field, or nil if one contradicts them.
func (m *Match) findWitnesses(samples []*Sample, spec doc.FieldSpec, h value.Hints, values []doc.Field) []*Sample {
	f, agrees := values[0], func(*Sample) bool { return false }
	switch {
	case spec.Type == doc.Table:
		agrees = func(s *Sample) bool { return s.Outline.Tables[spec.Name].fits(f, s.Reliable[spec.Name]) }
	case spec.Repeated, spec.Type == doc.Choice, spec.Type == doc.YesNo: // the rules read these at a label, which the outline has checked
		agrees = func(s *Sample) bool {
			n := len(spec.Values(s.Value(spec.Name)))
			return n > 0 && (n == len(values) || spec.Type == doc.Choice) && (s.Reliable[spec.Name] || !s.isCorrected(spec.Name) && spec.Repeated)
		}
	case spec.Type == doc.Currency:
		agrees = func(s *Sample) bool {
			return s.Value(spec.Name) == f.Value && containsAll(s.Currencies, m.page.findCurrencies())
		}
	case !hasSlots(spec.Type), spec.Role() == doc.RoleDocumentKind, spec.Type == doc.Name && m.Certain && f.Value == m.Supplier:
		agrees = func(s *Sample) bool { return s.Value(spec.Name) == f.Value }
	default:
		return m.page.witnessesInPlace(samples, spec, h, f)
	}
	return slices.DeleteFunc(slices.Clone(samples), func(s *Sample) bool { return !agrees(s) })
}

// sighting is a value of the document that stands where a sample had its confirmed value.
type sighting struct {
	hit
	slot   slot
	sample *Sample
}

// sight returns the values that stand in the places of the confirmed value of s, which is one of the samples.
func (p *Page) sight(s *Sample, samples []*Sample, spec doc.FieldSpec, h value.Hints) (out []sighting) {
	f := s.Fields[spec.Name]
	if f == nil {
		return nil
	}
	for _, at := range p.alignmentOf(s).apply(f.Slots) {
		if len(samples) > 1 && !isSharedLabel(at.Label, s, samples, spec.Name) {
			at.Label = 0 // the neighbouring value, as in a form with labels above the values
		}
		found, ok := at.locate(p, spec.Type, h)
		if found.labelled = found.labelled || ok && p.isOnlyLabelled(at, kindOf(spec.Type), found.span); ok && found.isStrong() {
			out = append(out, sighting{found, at, s})
		}
	}
	return out
}

// isSharedLabel reports whether the value of a field has the label on a sample other than s too.
func isSharedLabel(label hash, s *Sample, samples []*Sample, field string) bool {
	return slices.ContainsFunc(samples, func(other *Sample) bool {
		f := other.Fields[field]
		return other != s && f != nil && slices.ContainsFunc(f.Slots, func(at slot) bool { return at.Label == label })
	})
}

// isOnlyLabelled reports whether c follows the slot's label as on the sample, and no other row has that label. Its
// column may then differ a little: the columns of many forms move with the width of their contents.
func (p *Page) isOnlyLabelled(at slot, kind spanKind, c *span) bool {
	const maxShift = 6 // line heights
	return at.Label != 0 && c.label == at.Label && c.rank == at.Rank && !p.isScan() && value.Abs(c.x0-at.X0) <= maxShift*p.line &&
		!slices.ContainsFunc(p.spansOf(kind).byLabel[at.Label], func(other *span) bool { return other.row != c.row })
}

// witnessesInPlace returns the samples whose confirmed value stood where the value f stands. It returns nil if a
// sample points elsewhere, if all point to a second value too, or if f has another format.
func (p *Page) witnessesInPlace(samples []*Sample, spec doc.FieldSpec, h value.Hints, f doc.Field) (witnesses []*Sample) {
	var agreeing []sighting
	rivals := map[string]int{}
	for _, s := range samples {
		all := p.sight(s, samples, spec, h)
		others := map[string]bool{}
		var own []sighting
		for _, x := range all {
			if !Same(spec.Type, x.value, f.Value) {
				others[x.value] = true
			} else if p.isScan() || x.slot.Parts != nil || x.slot.isAligned(p, kindOf(spec.Type), x.span, 0) || x.labelled || x.followsLabel() {
				own = append(own, x)
			}
		}
		if len(own) == 0 && len(others) > 0 {
			return nil
		}
		if len(own) > 0 {
			witnesses, agreeing = append(witnesses, s), append(agreeing, own...)
			for other := range others {
				rivals[other]++
			}
		}
	}
	if slices.Contains(slices.Collect(maps.Values(rivals)), len(witnesses)) || !p.hasUsualFormat(spec, f, agreeing) {
		return nil
	}
	return witnesses
}

// followsLabel reports whether x continues the text of its slot's label, so that its position depends on that text.
func (x sighting) followsLabel() bool {
	return x.slot.Label != 0 && x.span.label == x.slot.Label && x.span.at.From > x.span.row.CellOf(x.span.at.From).From
}

// hasUsualFormat reports whether the value f is printed as on the samples that sighted it.
func (p *Page) hasUsualFormat(spec doc.FieldSpec, f doc.Field, all []sighting) bool {
	kind := kindOf(spec.Type)
	varies := func(of func(sighting) hash) bool {
		return slices.ContainsFunc(all, func(x sighting) bool { return of(x) != of(all[0]) })
	}
	labelVaries := varies(func(x sighting) hash { return x.slot.Label })
	shapeVaries := varies(func(x sighting) hash { return x.slot.Shape })
	if kind == textSpan && !isCode(spec.Type) && p.isScan() && slices.ContainsFunc(all, func(x sighting) bool {
		return isNearMiss(x.sample.Value(spec.Name), f.Value)
	}) {
		return false
	}
	return slices.ContainsFunc(all, func(x sighting) bool {
		sameShape := shapeOf(kind, x.span.text) == x.slot.Shape
		switch {
		case x.doubtful, !labelVaries && x.slot.Label != 0 && x.span.label != x.slot.Label, x.slot.Unit != unitAfter(spec.Type, x.span):
			return false
		case spec.Type == doc.Money && p.isRoundedBelow(x):
			return false
		case kind == numberSpan:
			isPlain := x.slot.Format.Decimal != 0 || !strings.ContainsAny(x.span.text, ".,")
			sameSign := strings.HasPrefix(f.Value, "-") == strings.HasPrefix(x.sample.Value(spec.Name), "-")
			return sameSign && (sameShape || isPlain && (spec.Type != doc.Money || shapeVaries) && !p.isScan())
		case kind == dateSpan:
			return sameShape || x.slot.Parts != nil
		}
		if !isCode(spec.Type) {
			return !p.isCutShort(x)
		}
		return sameShape || shapeVaries
	})
}

// isCutShort reports whether a text is directly followed on its row by a word that the sample does not have.
func (p *Page) isCutShort(x sighting) bool {
	row := x.span.row
	for k, t := range row.Tokens {
		if k > x.span.at.From && t.Squash != "" && t.Box[0] >= x.box[2] {
			return t.Box[0]-x.box[2] < 2*t.Box.H() && !knows([]*Sample{x.sample}, p.keys[row.Index][k])
		}
	}
	return false
}

// isRoundedBelow reports whether the lines below an amount round it, so that the rounded amount may be the one to pay.
func (p *Page) isRoundedBelow(x sighting) bool {
	const lines, smallestCoin = 6, 5
	amount := value.Hundredths(x.value)
	return slices.ContainsFunc(p.spansOf(numberSpan).between(x.span.page, x.span.y+1, x.span.y+lines*p.line), func(s *span) bool {
		other := value.Hundredths(x.slot.Format.parseAmount(s.text))
		return amount%smallestCoin != 0 && other%smallestCoin == 0 && value.Abs(other-amount) < smallestCoin
	})
}

// isNearMiss reports whether two texts differ, but only in as many characters as OCR may misread.
func isNearMiss(a, b string) bool {
	const lettersPerError = 5
	a, b = value.Squash(a), value.Squash(b)
	limit := len(a) / lettersPerError
	return a != b && !value.HasDigit(a[:min(len(a), 1)]) && len(lettersOf(a))*2 > len(a) && value.Distance(a, b, limit) <= limit
}

// unitAfter returns the digest of the short word that follows a number in its cell, such as "kg", or 0.
func unitAfter(ft doc.FieldType, s *span) hash {
	const maxUnitLength = 6
	if ft != doc.Number {
		return 0
	}
	_, rest, _ := strings.Cut(s.row.TextOf(layout.Span{From: s.at.From, To: s.row.CellOf(s.at.From).To}), s.text)
	unit, _, _ := strings.Cut(strings.TrimSpace(rest), " ")
	if len(unit) > maxUnitLength || !strings.ContainsFunc(unit, unicode.IsLetter) {
		return 0
	}
	return hashOf(value.Squash(unit))
}

// RepeatsText reports whether a sample has the same confirmed text as the field f. Numbers and dates do not count.
func (m *Match) RepeatsText(f doc.Field) bool {
	return kindOf(f.Type) == textSpan && !isCode(f.Type) && slices.ContainsFunc(m.Samples, func(s *Sample) bool { return s.Value(f.Name) == f.Value })
}

// HasOtherTitle reports whether the document is headed as an invoice, a credit note or the like, unlike all samples in
// its layout.
func (m *Match) HasOtherTitle() bool {
	if m.page == nil {
		return false
	}
	title := heading.Read(m.page.text).Title
	if title == nil || title.Kind <= heading.Bill || title.Row.Index >= len(m.page.rows) {
		return false
	}
	samples := slices.Concat(m.Samples, m.Similar)
	if m.IsScan() { // OCR makes another line the title each time
		return m.page.hasNewWord(samples, title.Row, title.At)
	}
	return !slices.ContainsFunc(samples, func(s *Sample) bool { return s.Title == nil || slices.Contains(s.Title.Lines, hashOf(title.Key())) })
}

// tableSample describes a confirmed table.
type tableSample struct {
	// Filled names the columns that have a value in every row.
	Filled    []string `json:"filled,omitempty"`
	Corrected bool     `json:"corrected,omitempty"`
	Wrapped   bool     `json:"wrapped,omitempty"` // see hasWrappedCell
}

func newTableSample(table doc.Field) tableSample {
	s := tableSample{Corrected: table.Source == doc.FromPerson, Wrapped: hasWrappedCell(table)}
	for _, cell := range table.Rows[0] {
		if isFilled(table, cell.Name) {
			s.Filled = append(s.Filled, cell.Name)
		}
	}
	return s
}

// hasWrappedCell reports whether a cell of table has several lines. An incomplete row is read as such a line.
func hasWrappedCell(table doc.Field) bool {
	var heights []int
	for _, cell := range slices.Concat(table.Rows...) {
		if cell.Box != nil {
			heights = append(heights, cell.Box.H())
		}
	}
	return len(heights) > 0 && slices.Max(heights) > 2*slices.Min(heights)
}

func isFilled(table doc.Field, column string) bool {
	return !slices.ContainsFunc(table.Rows, func(row []doc.Field) bool {
		return !slices.ContainsFunc(row, func(cell doc.Field) bool { return cell.Name == column && cell.Value != "" })
	})
}

// fits reports whether each row of table has the columns that all confirmed rows had. A corrected table counts only
// if the rules now read it correctly, which isLearned reports.
func (s tableSample) fits(table doc.Field, isLearned bool) bool {
	return len(s.Filled) > 0 && len(table.Rows) > 0 && (!s.Corrected || isLearned) && (s.Wrapped || !hasWrappedCell(table)) &&
		!slices.ContainsFunc(s.Filled, func(column string) bool { return !isFilled(table, column) })
}
