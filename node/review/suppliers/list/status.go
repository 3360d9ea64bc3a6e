package list

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Only a status that is known to mean "active" lifts a block. Any status that is not understood blocks its supplier,
// and is reported so that a user can state its meaning.

const (
	// maxStatuses limits the statuses in a report.
	maxStatuses = 200
	// maxCodes is the largest number of distinct values in an unrecognised column that may hold statuses.
	maxCodes = 20
	// formulaError is the status of a cell whose formula has failed. An empty cell could lift a block.
	formulaError = "#ERROR"
)

// isStatusField reports whether a field states whether a supplier is blocked.
func isStatusField(f Field) bool {
	return f == Blocked || f == BlockedUntil || f == Active || f == Status
}

// statusColumn is a column that states, or may state, whether a supplier is blocked.
type statusColumn struct {
	index   int
	heading string
	field   Field // Nothing if the heading is not recognised
	// suggestsBlock is set if an unrecognised heading contains a word such as "stop".
	suggestsBlock bool
	// hasCodes is set if the column has single letters besides those for yes and no, so that "N" may be a code too.
	hasCodes bool

	// merged is the latest cell of the column, which a merged range extends down to the line mergedUntil.
	merged      string
	mergedUntil int
}

// statusTally counts the statuses of a list, and applies the answers of users.
type statusTally struct {
	stated     map[string]doc.StatusMeaning // with this list, by answerID
	remembered map[string]doc.StatusMeaning
	seen       map[string]*doc.SupplierStatus // by key in lower case
}

func newStatusTally(o Options) statusTally {
	s := statusTally{map[string]doc.StatusMeaning{}, o.Remembered, map[string]*doc.SupplierStatus{}}
	for key, meaning := range o.Statuses {
		s.stated[answerID(key)] = meaning
	}
	return s
}

// answerID returns the name under which the meaning of a status is stored. It is a hash, because a status may be free
// text about a supplier who is erased later.
func answerID(key string) string {
	sum := sha256.Sum256([]byte(strings.ToLower(normaliseCell(key))))
	return hex.EncodeToString(sum[:12])
}

func (c *statusColumn) key(cell string) string { return c.heading + ":" + clipValue(cell) }

// isAnswered reports whether a user has stated the meaning of a value in column c.
func (s statusTally) isAnswered(c *statusColumn, cell string) bool {
	id := answerID(c.key(cell))
	return s.stated[id] != "" || s.remembered[id] != ""
}

// findStatusColumns returns the columns of the current table that hold statuses, or that may.
func (t *rowImporter) findStatusColumns(rows []row) (out []*statusColumn) {
	fields, w := t.fieldsByColumn(), loadVocabulary()
	for k := range t.width(rows) {
		c := &statusColumn{index: k, heading: strconv.Itoa(k + 1), field: fields[k]}
		if k < len(t.heading) && t.heading[k] != "" {
			c.heading = abbreviate(t.heading[k])
		}
		if c.field != Nothing && !isStatusField(c.field) {
			continue
		}
		values := distinctValues(rows, k)
		c.hasCodes = slices.ContainsFunc(values, func(v string) bool { return isLetterCode(v) && !isFlag(v) })
		if c.field != Nothing {
			if c.field != Active || slices.ContainsFunc(values, func(v string) bool { return v != "" }) { // an empty column states nothing
				out = append(out, c)
			}
			continue
		}
		hasText := slices.ContainsFunc(values, func(v string) bool { return !isNo(v) })
		c.suggestsBlock = w.suggestsBlock(c.heading)
		switch {
		case len(values) > maxCodes || slices.ContainsFunc(values, isLongNumber): // free text, dates or numbers
			if c.suggestsBlock {
				t.Doubts = append(t.Doubts, Skip{t.sheet, t.headingLine, c.heading, UnusedFlag})
			}
		case slices.ContainsFunc(values, func(v string) bool { return t.tally.isAnswered(c, v) }),
			c.suggestsBlock && hasText, slices.ContainsFunc(values, func(v string) bool { return containsWord(w.Blocks, v) }):
			out = append(out, c)
		case hasText && slices.ContainsFunc(values, isNo) && matchingShare(values, isFlag) == 1 && !w.isUnrelated(c.heading):
			out = append(out, c)
			t.Doubts = append(t.Doubts, Skip{t.sheet, t.headingLine, c.heading, UnusedFlag})
		}
	}
	return out
}

// distinctValues returns the distinct cells of column k, including the empty one. It stops after maxCodes+1 values.
func distinctValues(rows []row, k int) (values []string) {
	for _, r := range rows {
		if !slices.Contains(values, r.cell(k)) {
			if values = append(values, r.cell(k)); len(values) > maxCodes {
				break
			}
		}
	}
	return values
}

// followMerges records the status cells of r that extend over the following rows.
func (t *rowImporter) followMerges(r row) {
	for _, c := range t.statuses {
		if below := r.rowsBelow[c.index]; below > 0 {
			c.merged, c.mergedUntil = r.cell(c.index), r.line+below
		}
	}
}

// blocked counts the statuses of row r, and returns whether they block its supplier, or nil if they do not say. A row that
// continues a supplier need not repeat the statuses.
func (t *rowImporter) blocked(r row, continues bool) (blocked *bool) {
	for _, c := range t.statuses {
		cell := r.cell(c.index)
		if r.line <= c.mergedUntil {
			cell = c.merged
		}
		if cell == "" && slices.Contains(r.failed, c.index) {
			cell = formulaError
		}
		if cell == "" && continues {
			continue
		}
		switch t.countStatus(r, c, cell) {
		case doc.MeaningBlocked, doc.MeaningUnknown:
			blocked = new(true)
		case doc.MeaningActive:
			isStruck := func(k int) bool { return r.struck[k].isWhole() }
			if blocked == nil && !isStruck(c.index) && !slices.ContainsFunc(slices.Concat(t.at[Name], t.at[Legal]), isStruck) {
				blocked = new(false)
			}
		case doc.MeaningIgnored:
		}
	}
	return blocked
}

// countStatus counts a cell of column c in row r, and returns its meaning.
func (t *rowImporter) countStatus(r row, c *statusColumn, cell string) doc.StatusMeaning {
	key := c.key(cell)
	s := t.tally.seen[strings.ToLower(key)]
	if s == nil {
		id, own := answerID(key), c.interpret(cell)
		if c.field == BlockedUntil && value.HasDigit(cell) {
			own = t.interpretEndOfBlock(r, cell)
		}
		stated, remembered := t.tally.stated[id], t.tally.remembered[id]
		s = &doc.SupplierStatus{Key: key, Heading: c.heading, Value: clipValue(cell), Meaning: cmp.Or(stated, remembered, own), Chosen: remembered != ""}
		// A form repeats every meaning. Storing them all would keep a block after its end date.
		if stated != "" && (stated != cmp.Or(remembered, own) || c.field == Nothing) {
			t.Answers[id], s.Chosen = stated, true
		}
		if t.tally.seen[strings.ToLower(key)] = s; s.Meaning == doc.MeaningUnknown {
			t.flagValue(r, key, UnknownStatus)
		}
	}
	s.Count++
	return s.Meaning
}

// interpretEndOfBlock returns the meaning of the last day of a block. An unreadable date blocks the supplier.
func (t *rowImporter) interpretEndOfBlock(r row, cell string) doc.StatusMeaning {
	if date, ok := t.readDate(r, cell); !ok || date >= masterdata.Today() {
		return doc.MeaningBlocked
	}
	return doc.MeaningActive
}

// interpret returns the meaning of a cell of c according to the vocabulary.
func (c *statusColumn) interpret(cell string) doc.StatusMeaning {
	w := loadVocabulary()
	isBlock, isActive := w.isBlock(cell), containsWord(w.Payable, cell)
	isCode := c.hasCodes && isLetterCode(cell)
	switch c.field {
	case Blocked, BlockedUntil:
		isBlock, isActive = isBlock || isYes(cell), isActive || isNo(cell) && !isCode
	case Active:
		isBlock, isActive = isBlock || isNo(cell) && !isBlank(cell), isActive || isYes(cell) && !isCode
	case Status:
		if isBlank(cell) {
			return doc.MeaningIgnored
		}
	default: // what the column is about is not known, so only a user can give its values an effect
		if isBlock || c.suggestsBlock && !isActive && !isNo(cell) {
			return doc.MeaningUnknown
		}
		return doc.MeaningIgnored
	}
	switch {
	case isActive:
		return doc.MeaningActive
	case isBlock:
		return doc.MeaningBlocked
	}
	return doc.MeaningUnknown
}

// summarise returns the statuses by heading, the most frequent first, and the number of those that exceed maxStatuses.
// The order does not depend on the answers, so a repeated preview lists the same statuses.
func (s statusTally) summarise() (statuses []doc.SupplierStatus, more int) {
	all := slices.SortedFunc(maps.Values(s.seen), func(a, b *doc.SupplierStatus) int { return cmp.Or(b.Count-a.Count, strings.Compare(a.Key, b.Key)) })
	for _, status := range all[:min(len(all), maxStatuses)] {
		statuses = append(statuses, *status)
	}
	slices.SortStableFunc(statuses, func(a, b doc.SupplierStatus) int { return strings.Compare(a.Heading, b.Heading) })
	return statuses, len(all) - len(statuses)
}
