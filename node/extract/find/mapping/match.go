package mapping

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// match is a property with the built-in fields that it may mean.
type match struct {
	property
	options []option // best first, and never empty; the first that a document has is used
	rival   *target  // another field that the description names, or nil
}

// option is a built-in field that a property may mean.
type option struct {
	*target
	score   float64
	isGuess bool
	columns []match // of a table
}

// property is a field or column of an imported type, prepared for comparison with those of one built-in type.
type property struct {
	spec       doc.FieldSpec
	isColumn   bool
	keys       []string // of its path and its title
	leaf, path words    // of its own name, and with those of the enclosing objects
}

func (k *kind) newProperty(spec doc.FieldSpec, isColumn bool) property {
	path := cmp.Or(spec.Pointer, spec.Name) // the top-level list has no pointer, nor has a field that is not in the schema
	at := strings.LastIndex(path, "/") + 1
	p := property{spec: spec, isColumn: isColumn, keys: []string{key(path), key(spec.Title)}, leaf: k.wordsOf(path[at:], isColumn)}
	groups := k.wordsOf(path[:at], isColumn)
	if !p.leaf.isGeneric() {
		groups = groups.without(loadVocabulary().NeutralInGroups)
	}
	p.path = p.leaf.with(groups...)
	return p
}

// match returns the matches of the fields that mean a field of k, in the order of specs.
func (k *kind) match(specs []doc.FieldSpec) []match { return k.assign(specs, k.targets(), false) }

// assign matches specs with targets. Each target goes to the property that fits it best.
func (k *kind) assign(specs []doc.FieldSpec, targets []*target, areColumns bool) []match {
	var all []match
	for _, spec := range specs {
		if m := k.findOptions(k.newProperty(spec, areColumns), targets); len(m.options) > 0 {
			all = append(all, m)
		}
	}
	type claim struct {
		match, option int
		rank          float64
	}
	var claims []claim
	for i, m := range all {
		for n, o := range m.options {
			claims = append(claims, claim{i, n, m.rank(o)})
		}
	}
	slices.SortStableFunc(claims, func(a, b claim) int { return cmp.Or(cmp.Compare(a.option, b.option), cmp.Compare(b.rank, a.rank)) })
	owners := map[*target]claim{}
	for _, c := range claims {
		o := &all[c.match].options[c.option]
		owner, isTaken := owners[o.target]
		switch {
		case !isTaken:
			owners[o.target] = c
		case areColumns && !o.isGuess && c.option == 0 && owner.rank-c.rank < specificBonus:
			// The column is only one of name and description, or of amount and total.
			all[owner.match].options[owner.option].isGuess, o.target = true, nil
		case areColumns || o.isGuess || c.option > 0 || o.Type == doc.Table:
			o.target = nil
		default: // total beside grand_total
			o.isGuess = true
		}
	}
	for i := range all {
		all[i].options = slices.DeleteFunc(all[i].options, func(o option) bool { return o.target == nil })
	}
	return slices.DeleteFunc(all, func(m match) bool { return len(m.options) == 0 })
}

// What ranks the properties that have a listed name of the same field.
const (
	ownNameBonus   = 0.6
	specificBonus  = 0.5
	preferredBonus = 0.25
)

func (m match) rank(o option) float64 {
	switch {
	case o.score < fitsListed:
		return o.score
	case !m.isColumn && m.keys[0] == o.ownKey:
		return o.score + ownNameBonus
	case o.synonym.prefer != nil:
		if matchesAny(o.synonym.prefer, m.keys...) {
			return o.score + preferredBonus
		}
	case !m.path.isGeneric():
		return o.score + specificBonus
	}
	return o.score
}

// findOptions returns the targets that p may mean, judged by its name and its description.
func (k *kind) findOptions(p property, targets []*target) match {
	party := ""
	if !p.isColumn {
		party = k.describedParty(p.spec.Description)
	}
	namesParty := slices.Contains(p.path, seller) || slices.Contains(p.path, buyer)
	isOtherParty := func(t *target) bool { return party != "" && t.synonym.Party != "" && t.synonym.Party != party }
	targets = slices.DeleteFunc(slices.Clone(targets), func(t *target) bool {
		return !canHold(p.spec, t) || matchesAny(t.synonym.unless, p.spec.Title+" "+p.spec.Description) || !namesParty && isOtherParty(t)
	})
	m := match{property: p, options: listedOptions(p, targets)}
	if k.ListedOnly {
		targets = nil
	}
	if len(m.options) == 0 {
		m.options = k.similarOption(p, targets, party)
	}
	described := k.describedOption(p, targets)
	if len(m.options) == 0 {
		m.options = described
	} else if len(described) > 0 && !slices.ContainsFunc(m.options, func(o option) bool { return o.target == described[0].target }) {
		m.rival = described[0].target
	}
	for i := range m.options {
		m.options[i].isGuess = m.options[i].isGuess || isOtherParty(m.options[i].target)
	}
	if p.spec.Type == doc.Table {
		m.options = k.withColumns(p, m.options, targets)
	}
	return m
}

// canHold reports whether the type of spec allows the values of t.
func canHold(spec doc.FieldSpec, t *target) bool {
	switch {
	case spec.Repeated:
		return t.Repeated && !isNumeric(spec.Type) && spec.Type != doc.Date && spec.Type != doc.YesNo
	case spec.Structured:
		return t.Type == doc.Table && isListOfDictionaries(spec)
	case spec.Type == doc.Table || t.Type == doc.Table:
		return spec.Type == t.Type
	case isNumeric(spec.Type):
		return isNumeric(t.Type) || t.Type == doc.Identifier
	case spec.Type == doc.Date || spec.Type == doc.YesNo:
		return spec.Type == t.Type
	}
	return true
}

// listedOptions returns the target that has the name of p, followed by those that list the name in synonyms.json.
func listedOptions(p property, targets []*target) []option {
	var certain, similar []option
	for _, t := range targets {
		switch s := t.synonym; {
		case t.ownKey != "" && p.keys[0] == t.ownKey:
			certain = slices.Insert(certain, 0, option{target: t, score: fitsListed})
		case matchesAny(s.names, p.keys...):
			certain = append(certain, option{target: t, score: fitsListed})
		case matchesAny(s.similar, p.keys...):
			similar = append(similar, option{target: t, score: fitsWhole + 0.5, isGuess: true})
		}
	}
	return append(certain, similar...)
}

// similarOption returns the target whose phrases fit the name of p best, if any. party is the described one, or "".
func (k *kind) similarOption(p property, targets []*target, party string) []option {
	v := loadVocabulary()
	readings := []words{p.path, k.wordsOf(p.spec.Title, p.isColumn)}
	if party != "" {
		readings = append(readings, p.path.with(party))
	}
	if groups := p.path.without(p.leaf); len(groups.without(v.NeutralInGroups)) == 0 ||
		!p.leaf.isGeneric() && len(groups.without(v.Qualifiers)) == len(groups) {
		readings = append(readings, p.leaf) // an unknown enclosing object seldom changes a specific name
	}
	return bestOption(targets, func(t *target) (score float64) {
		if weight := t.phrases().spelled[p.keys[0]]; weight > 0 {
			score = fitsWhole + weight/2
		}
		for i, w := range readings {
			const laterPenalty = 0.01
			score = max(score, t.score(w, p.spec.Type)-laterPenalty*float64(i))
		}
		return score
	})
}

// describedOption returns the target that the first clause of the description of p names, if any.
func (k *kind) describedOption(p property, targets []*target) []option {
	clause := p.spec.Description
	if end := strings.IndexAny(clause, ".,;:("); end >= 0 {
		clause = clause[:end]
	}
	w := k.wordsOf(clause, p.isColumn)
	isNested := strings.Count(p.spec.Pointer, "/") > 1 // the description omits whose value it is
	if w.isGeneric() || isNested {
		return nil
	}
	return bestOption(targets, func(t *target) float64 {
		if score := t.score(w, p.spec.Type); score >= fitsWithoutType {
			return score / (fitsListed + 1) // below every match by name
		}
		return 0
	})
}

func bestOption(targets []*target, score func(*target) float64) (best []option) {
	for _, t := range targets {
		if s := score(t); s > 0 && (best == nil || s > best[0].score) {
			best = []option{{target: t, score: s, isGuess: true}}
		}
	}
	return best
}

// withColumns returns the options of the table p with the matches of their columns. A table whose name means nothing
// is recognised by a text column and at least one more, if these are most of its columns.
func (k *kind) withColumns(p property, options []option, tables []*target) []option {
	if len(options) == 0 && len(p.path.without(loadVocabulary().Qualifiers)) == len(p.path) {
		options = bestOption(tables, func(t *target) float64 {
			columns := k.assign(p.spec.Columns, t.columns, true)
			hasText := slices.ContainsFunc(columns, func(c match) bool { return c.options[0].Type == doc.Text })
			if !hasText || len(columns) < minGuesses || 2*len(columns) <= len(p.spec.Columns) {
				return 0
			}
			return float64(len(columns)) / float64(len(p.spec.Columns))
		})
	}
	for i, o := range options {
		options[i].columns = k.assign(p.spec.Columns, o.target.columns, true)
	}
	return slices.DeleteFunc(options, func(o option) bool { return len(o.columns) == 0 })
}
