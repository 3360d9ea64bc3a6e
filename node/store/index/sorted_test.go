package index

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Lists are filtered by what stands on documents, and sorted by it, page after page.
func TestListIsFilteredAndSortedByFacts(t *testing.T) {
	t.Parallel()
	x := openTest(t).Index()
	for n, v := range []struct{ vendor, total, date string }{
		{"Birch", "20.00", "2026-03-01"}, {"ash", "100.00", "2026-01-01"}, {"Cedar", "3.00", "2026-02-01"}, {"", "", ""},
	} {
		r := done(t, record(n), noon.Add(time.Hour), doc.Field{Name: "company", Type: doc.Name, Value: v.vendor, Confidence: float64(n+1) / 10},
			doc.Field{Name: "total", Type: doc.Money, Value: v.total, Confidence: 1}, doc.Field{Name: "date", Type: doc.Date, Value: v.date, Confidence: 1})
		if n > 1 {
			r.Channel, r.Sender = "bucket", doc.BucketSender([]string{"scans", "scans-2"}[n-2])
		}
		if err := x.Apply(uint64(n+1), r); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		q    doc.Query
		want string
	}{
		{doc.Query{}, "3 2 1 0"},
		{doc.Query{Order: doc.Oldest}, "0 1 2 3"},
		{doc.Query{Order: doc.ByAmount}, "1 0 2 3"},
		{doc.Query{Order: doc.ByVendor}, "1 0 2 3"},
		{doc.Query{Order: doc.ByIssued}, "0 2 1 3"},
		{doc.Query{Order: doc.LeastSure}, "0 1 2 3"},
		{doc.Query{ByFacts: doc.ByFacts{Vendor: "AS"}}, "1"},
		{doc.Query{ByFacts: doc.ByFacts{Least: "3", Most: "20"}, Order: doc.ByAmount}, "0 2"},
		{doc.Query{ByFacts: doc.ByFacts{Least: "3", Most: "20"}}, "2 0"},
		{doc.Query{Bucket: "scans"}, "2"},
		{doc.Query{Bucket: "scans", Order: doc.ByAmount}, "2"},
		{doc.Query{Since: noon.Add(time.Second), Until: noon.Add(3 * time.Second)}, "2 1"},
		{doc.Query{Since: noon.Add(time.Second), Order: doc.ByAmount}, "1 2 3"},
	} {
		var got []string
		for c.q.Limit = 1; ; {
			list, err := x.List(c.q)
			if err != nil {
				t.Fatal(err)
			}
			for _, d := range list.Documents {
				for n := range 4 {
					if d.ID == docID(n) {
						got = append(got, fmt.Sprint(n))
					}
				}
			}
			if want := len(strings.Fields(c.want)); list.Matched != want {
				t.Errorf("%+v: %d match, want %d", c.q, list.Matched, want)
			}
			if c.q.Cursor = list.Next; c.q.Cursor == "" {
				break
			}
		}
		if s := strings.Join(got, " "); s != c.want {
			t.Errorf("%+v: %s, want %s", c.q, s, c.want)
		}
	}
	for _, q := range []doc.Query{{Order: "size"}, {Order: doc.Oldest, Cursor: "3"}, {ByFacts: doc.ByFacts{Least: "much"}}} {
		if _, err := x.List(q); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%+v: %v", q, err)
		}
	}
}
