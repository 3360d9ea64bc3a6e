package admin

import (
	"net/url"
	"testing"
	"time"
)

func TestAuditDatesAreThoseOfTheLocalZone(t *testing.T) {
	t.Parallel()
	filters := url.Values{"from": {"2026-11-03"}, "to": {"2026-11-03"}}
	convertDates(filters, time.FixedZone("", 13*60*60))
	if filters.Get("from") != "2026-11-03T00:00:00+13:00" || filters.Get("to") != "2026-11-04T00:00:00+13:00" {
		t.Errorf("the filters are %v", filters)
	}
}
