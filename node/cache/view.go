package cache

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"time"

	"go.etcd.io/bbolt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// View is the index as somebody sees it: what they may not see is not there.
type View struct {
	x     *Index
	sight sight.Sight
}

// For gives the index as s sees it.
func (x *Index) For(s sight.Sight) View { return View{x, s} }

// List is View.List for the node itself.
func (x *Index) List(q doc.Query) (doc.List, error) { return x.For(sight.Sight{}).List(q) }

// Select is View.Select for the node itself.
func (x *Index) Select(q doc.Query, id doc.ID, limit int) ([]doc.Record, doc.ID, error) {
	return x.For(sight.Sight{}).Select(q, id, limit)
}

// senderMark is before the sender in a summary. It cannot stand in a name, where quotes are escaped.
var senderMark = []byte(`"sender":`)

// admits says whether a row is what the filter asks for, as far as that stands in front of it, and whether who asks may
// see its document.
func (f filter) admits(tx *bbolt.Tx, db *DB, key []byte, r row) (bool, error) {
	if !f.matches(key, r) || !f.during(key) {
		return false, nil
	}
	if seen, err := f.sees(tx, db, key, r); !seen || err != nil {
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

// sees reports whether the document of a row is in the scope. Most rows are decided without decoding the record.
func (f filter) sees(tx *bbolt.Tx, db *DB, key []byte, r row) (bool, error) {
	if !f.sight.Limited() {
		return true, nil
	}
	byType := f.sight.Covers(string(r.kind))
	if byType && !bytes.Contains(r.summary, partsMark) {
		return true, nil
	}
	if sender, ok := textAfter(r.summary, senderMark); ok && !byType { // rows of earlier versions have no sender
		return f.sight.Sees("", sender), nil
	}
	rec, _, err := getRecord(tx.Bucket(bucketDocs), db, doc.ID(key[8:]))
	return err == nil && f.sight.SeesRecord(rec, lookupIn(tx, db)), err
}

// maskedName returns the name to show for a row if that differs from the stored name.
func (f filter) maskedName(tx *bbolt.Tx, db *DB, key []byte, r row) (name string, masked bool) {
	if !f.sight.Limited() || string(r.channel) != sight.BatchChannel {
		return "", false
	}
	lookup := lookupIn(tx, db)
	rec, ok := lookup(doc.ID(key[8:]))
	if !ok {
		return sight.MaskedName(""), true
	}
	name = f.sight.Name(rec, lookup)
	return name, name != rec.Name
}

func lookupIn(tx *bbolt.Tx, db *DB) sight.Lookup {
	return func(id doc.ID) (doc.Record, bool) {
		rec, found, err := getRecord(tx.Bucket(bucketDocs), db, id)
		return rec, found && err == nil
	}
}

// textAfter gives the text that follows a mark in a summary, without decoding the rest.
func textAfter(summary, mark []byte) (text string, ok bool) {
	at := bytes.Index(summary, mark)
	if at < 0 {
		return "", false
	}
	body, escaped := summary[at+len(mark):], false
	for i := 1; i < len(body); i++ {
		switch body[i] {
		case '\\':
			escaped = true
			i++
		case '"':
			if !escaped { // as nearly all are; every row is looked at
				return string(body[1:i]), true
			}
			err := json.Unmarshal(body[:i+1], &text)
			return text, err == nil
		}
	}
	return "", false
}

var updatedMark = []byte(`"updated_at":`)

// counted is an overview that is given again for a while.
type counted struct {
	doc.Overview
	until time.Time
}

const (
	countedFor  = 20  // times as long as counting took: pages ask often, and there may be millions of documents
	mostCounted = 500 // are kept
)

// Overview counts the documents that are seen, as of now. For who sees all of them it costs next to nothing; for others
// it looks at every row, one person's at a time.
func (v View) Overview(now time.Time) (doc.Overview, error) {
	if !v.sight.Limited() {
		return v.x.Overview(now)
	}
	v.x.counting.Lock()
	defer v.x.counting.Unlock()
	key, begun := fmt.Sprintf("%q", v.sight), time.Now()
	if c, ok := v.x.counted[key]; ok && begun.Before(c.until) {
		return c.Overview, nil
	}
	o, err := v.count(now)
	if err == nil {
		if v.x.counted == nil || len(v.x.counted) >= mostCounted {
			v.x.counted = map[string]counted{}
		}
		v.x.counted[key] = counted{o, begun.Add(countedFor * time.Since(begun))}
	}
	return o, err
}

func (v View) count(now time.Time) (doc.Overview, error) {
	o := doc.Overview{ByState: map[doc.State]int{}}
	f, hour, day := filter{sight: v.sight}, now.Unix()/3600, now.UTC().Truncate(24*time.Hour)
	err := v.x.db.view(func(tx *bbolt.Tx) error {
		return tx.Bucket(bucketRows).ForEach(func(k, line []byte) error {
			r, err := decodeRow(line)
			if err != nil {
				return err
			}
			if seen, err := f.sees(tx, v.x.db, k, r); !seen || err != nil {
				return err
			}
			state := doc.States[r.state]
			o.ByState[state]++
			o.Total++
			received := time.Unix(0, int64(binary.BigEndian.Uint64(k)))
			if ago := hour - received.Unix()/3600; ago >= 0 && ago < int64(len(o.PerHour)) {
				o.PerHour[len(o.PerHour)-1-int(ago)]++
			}
			if !received.Before(day) {
				o.Today++
			}
			if text, ok := textAfter(r.summary, updatedMark); ok && state.Settled() {
				if at, err := time.Parse(time.RFC3339, text); err == nil && now.Sub(at) < time.Hour {
					o.LastHour++
				}
			}
			return nil
		})
	})
	return o, err
}
