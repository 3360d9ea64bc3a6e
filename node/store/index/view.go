package index

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"time"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// View is the index restricted to an access scope. Documents outside the scope appear not to exist.
type View struct {
	x     *Index
	sight accessscope.Scope
}

// WithScope returns a View of the index that is restricted to access scope s.
func (x *Index) WithScope(s accessscope.Scope) View { return View{x, s} }

// List returns a page of the documents that match q, regardless of access scope. It is for the node's own use.
func (x *Index) List(q doc.Query) (doc.List, error) { return x.WithScope(accessscope.Scope{}).List(q) }

// Select returns one batch of up to limit documents that match q, in ID order, starting after the document id. It
// also returns the ID to pass as id for the next batch, or "" when no documents are left. Unlike View.Select, it
// is not limited to the documents that a user may see; it is for the node's own use.
func (x *Index) Select(q doc.Query, id doc.ID, limit int) ([]doc.Record, doc.ID, error) {
	return x.WithScope(accessscope.Scope{}).Select(q, id, limit)
}

// senderMark precedes the sender in a JSON summary. It cannot occur inside a string, where quotes are escaped.
var senderMark = []byte(`"sender":`)

// matchesInScope reports whether a document passes the quick conditions of the filter, such as the time range, and
// is visible to the caller. r is the document's index row, and key is the row's key. Conditions that need the
// decoded summary, such as the supplier or amount, are left to matchesDetails.
func (f filter) matchesInScope(tx *bbolt.Tx, db *DB, key []byte, r row) (bool, error) {
	if !f.matches(key, r) || !f.inTimeRange(key) {
		return false, nil
	}
	if visible, err := f.inScope(tx, db, key, r); !visible || err != nil {
		return false, err
	}
	if len(f.query) == 0 {
		return true, nil
	}
	if name, masked := f.maskedName(tx, db, key, r); masked { // a search must not reveal the name of the batch either
		_, values, _ := bytes.Cut(r.text, []byte("\n"))
		r.text = append([]byte(name+"\n"), values...)
		return f.matches(key, r), nil
	}
	return true, nil
}

// partsMark occurs in the summary of a document that contains others.
var partsMark = []byte(`"parts":`)

// inScope reports whether the caller may see a document, according to the access scope in f. r is the document's
// index row, and key is the row's key. The full record is loaded only if the row alone cannot decide.
func (f filter) inScope(tx *bbolt.Tx, db *DB, key []byte, r row) (bool, error) {
	if !f.sight.IsRestricted() {
		return true, nil
	}
	byType := f.sight.CoversType(r.accessType())
	if byType && !bytes.Contains(r.summary, partsMark) {
		return true, nil
	}
	if sender, ok := jsonStringAfter(r.summary, senderMark); ok && !byType {
		if !f.sight.DependsOnTime(sender) || string(r.channel) == "http" { // an upload is no part of an earlier file
			return f.sight.At(time.Unix(0, int64(binary.BigEndian.Uint64(key)))).Allows("", sender), nil
		}
	}
	rec, _, err := getRecord(tx.Bucket(bucketDocs), db, doc.ID(key[8:]))
	return err == nil && f.sight.AllowsRecord(rec, recordLookup(tx, db)), err
}

// maskedName hides the name of a batch scan from a caller who may not see that scan. A document that was split
// from a batch scan is named after the scanned file. If the document in index row r has such a name, maskedName
// returns a substitute and true. masked is false if the stored name can be shown.
func (f filter) maskedName(tx *bbolt.Tx, db *DB, key []byte, r row) (name string, masked bool) {
	if !f.sight.IsRestricted() || string(r.channel) != accessscope.BatchChannel {
		return "", false
	}
	lookup := recordLookup(tx, db)
	rec, ok := lookup(doc.ID(key[8:]))
	if !ok {
		return accessscope.MaskedName(""), true
	}
	name = f.sight.DisplayName(rec, lookup)
	return name, name != rec.Name
}

// recordLookup returns a function that loads document records by ID within tx.
func recordLookup(tx *bbolt.Tx, db *DB) accessscope.Lookup {
	return func(id doc.ID) (doc.Record, bool) {
		rec, found, err := getRecord(tx.Bucket(bucketDocs), db, id)
		return rec, found && err == nil
	}
}

// jsonStringAfter extracts one string value from a document's JSON summary without decoding the rest. marker is
// the text that precedes the value, such as `"sender":`. ok is false if no string follows marker.
func jsonStringAfter(summary, marker []byte) (text string, ok bool) {
	at := bytes.Index(summary, marker)
	if at < 0 {
		return "", false
	}
	body, escaped := summary[at+len(marker):], false
	for i := 1; i < len(body); i++ {
		switch body[i] {
		case '\\':
			escaped = true
			i++
		case '"':
			if !escaped { // fast path: this runs for every row
				return string(body[1:i]), true
			}
			err := json.Unmarshal(body[:i+1], &text)
			return text, err == nil
		}
	}
	return "", false
}

var updatedMark = []byte(`"updated_at":`)

// cachedCount is the result of a scan and the time until which it is reused.
type cachedCount struct {
	value any
	until time.Time
}

const (
	countTTLFactor  = 20 // multiple of the time that counting took: pages poll often, and there may be millions of rows
	maxCachedCounts = 1000
)

// countCached returns the result of scan, or a recent result of the same kind of scan for the same access scope. Only
// one scan runs at a time.
func countCached[T any](v View, kind string, scan func() (T, error)) (T, error) {
	v.x.counting.Lock()
	defer v.x.counting.Unlock()
	key, begun := fmt.Sprintf("%s %q", kind, v.sight), time.Now()
	if value, ok := v.x.counted[key].value.(T); ok && begun.Before(v.x.counted[key].until) {
		return value, nil
	}
	value, err := scan()
	if err == nil {
		if v.x.counted == nil || len(v.x.counted) >= maxCachedCounts {
			v.x.counted = map[string]cachedCount{}
		}
		v.x.counted[key] = cachedCount{value, begun.Add(countTTLFactor * time.Since(begun))}
	}
	return value, err
}

// Overview returns the counts of the documents that the view's access scope allows, at the time now. For an
// unrestricted scope this costs almost nothing. For a restricted scope it scans the whole index and caches the
// result; only one such scan runs at a time.
func (v View) Overview(now time.Time) (doc.Overview, error) {
	if !v.sight.IsRestricted() {
		return v.x.Overview(now)
	}
	return countCached(v, "overview", func() (doc.Overview, error) { return v.scanOverview(now) })
}

// scanOverview computes the overview for the view's access scope by scanning all rows.
func (v View) scanOverview(now time.Time) (doc.Overview, error) {
	o := doc.Overview{ByState: map[doc.State]int{}}
	f, hour, today := filter{sight: v.sight}, now.Unix()/3600, now.UTC().Truncate(24*time.Hour)
	err := v.x.db.View(func(tx *bbolt.Tx) error {
		return tx.Bucket(bucketRows).ForEach(func(k, encodedRow []byte) error {
			r, err := decodeRow(encodedRow)
			if err != nil {
				return err
			}
			if visible, err := f.inScope(tx, v.x.db, k, r); !visible || err != nil {
				return err
			}
			state := doc.States[r.state]
			o.ByState[countedState(state, r.role())]++
			o.Total++
			received := time.Unix(0, int64(binary.BigEndian.Uint64(k)))
			if ago := hour - received.Unix()/3600; ago >= 0 && ago < int64(len(o.PerHour)) {
				o.PerHour[len(o.PerHour)-1-int(ago)]++
			}
			if !received.Before(today) {
				o.Today++
			}
			if text, ok := jsonStringAfter(r.summary, updatedMark); ok && state.Settled() {
				if at, err := time.Parse(time.RFC3339, text); err == nil && now.Sub(at) < time.Hour {
					o.LastHour++
				}
			}
			return nil
		})
	})
	return o, err
}
