package learn

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/digestcodec"
)

func reviewedRecord(n int) doc.Record {
	r := doc.Record{State: doc.StateDone, Review: &doc.Review{
		Type: slipType.Name, At: time.Unix(int64(n), 0).UTC(), Vendor: "vendor", Labels: map[string]string{"total": "5.00"},
		Read: []doc.Pick{{Field: "total", Value: "5.00", Confidence: 0.9, Model: "model", Known: true}},
	}}
	r.ID = doc.ID(fmt.Sprintf("%026d", n))
	return r
}

func TestDigest_HoldsTheSummary(t *testing.T) {
	t.Parallel()
	r := reviewedRecord(1)
	var got teacherSummary
	if err := digestcodec.Decode(Digest(r, nil), got.code); err != nil || len(got.verdicts) != 1 || !reflect.DeepEqual(got, summariseTeacher(r)) {
		t.Errorf("got %+v, want %+v (%v)", got, summariseTeacher(r), err)
	}
	if r.Review = nil; Digest(r, nil) != nil {
		t.Error("a document that teaches nothing has a digest")
	}
}

// recordCounter serves reviewed documents by number, and counts the records that are read.
type recordCounter struct {
	siteDocuments
	reads int
}

func (c *recordCounter) Known(id doc.ID) (doc.Record, bool) {
	var n int
	_, err := fmt.Sscanf(string(id), "%d", &n)
	c.reads++
	return reviewedRecord(n), err == nil
}

func TestUpdateTeachers_ReadsOnlyTheRememberedRecords(t *testing.T) {
	t.Parallel()
	const documents = maxRemembered + 300
	s := newSite()
	for n := range documents {
		s.records = append(s.records, reviewedRecord(n))
	}
	counter := &recordCounter{siteDocuments: siteDocuments{s}}
	l := s.newNode(counter)
	types := typeCache{documents: counter, known: map[string]cachedType{}}
	if err := l.updateTeachers(t.Context(), changes{all: true, documents: map[doc.ID]bool{}}, types); err != nil {
		t.Fatal(err)
	}
	if verdicts := len(l.stateOf(slipType.Name).verdicts); counter.reads != maxRemembered || verdicts != documents {
		t.Errorf("read %d records for the verdicts of %d documents, want %d and %d", counter.reads, verdicts, maxRemembered, documents)
	}
}
