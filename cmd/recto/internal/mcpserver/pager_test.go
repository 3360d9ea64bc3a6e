package mcpserver

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"unicode/utf8"
)

func TestDivideLosesNothing(t *testing.T) {
	t.Parallel()
	for _, unit := range []string{"€", "a line\n", `{"total":1234.56},`} {
		for _, first := range []int{1, maxPartBytes - 1, maxPartBytes, maxPartBytes + 1} {
			blocks := []string{strings.Repeat("x", first), strings.Repeat(unit, maxPartBytes)}
			parts := divide(blocks)
			if strings.Join(slices.Concat(parts...), "") != strings.Join(blocks, "") {
				t.Errorf("%q after %d bytes: the parts differ from the text", unit, first)
			}
			for i, part := range parts {
				text := strings.Join(part, "")
				if text == "" || len(text) > maxPartBytes || !utf8.ValidString(text) || i > 0 && !strings.HasSuffix(text, unit) {
					t.Errorf("%q after %d bytes: part %d has %d bytes, or ends within a value", unit, first, i, len(text))
				}
			}
		}
	}
}

func TestLongResultsExpire(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var p pager
		var ids []string
		for range maxLongResults + 1 {
			p.respond("", strings.Repeat("x", maxPartBytes))
			ids = append(ids, p.results[len(p.results)-1].id)
		}
		check := func(result, part int, want bool) {
			t.Helper()
			if _, err := p.part(ids[result], part); (err == nil) != want {
				t.Errorf("result %d, part %d: error %v, want success: %t", result, part, err, want)
			}
		}
		check(0, 2, false)
		check(1, 0, false)
		check(1, 3, false)
		<-time.After(resultLifetime - time.Second)
		check(1, 2, true)
		<-time.After(time.Minute)
		check(1, 2, true)
		check(2, 2, false)
	})
}
