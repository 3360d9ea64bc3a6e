package reflist

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

func keyList(t testing.TB, keys []string) *List {
	t.Helper()
	rows := make([][]string, len(keys))
	for i := range keys {
		rows[i] = keys[i : i+1]
	}
	l, err := New([]string{"key"}, "key", rows)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func serialNumbers(first, count int) (keys []string) {
	for i := range count {
		keys = append(keys, fmt.Sprintf("%06d", first+i))
	}
	return keys
}

func TestSimilar(t *testing.T) {
	const never = Handwritten + 1
	dense := strings.Join(serialNumbers(4700, 20), "|")
	for _, c := range []struct {
		keys, key string
		from      Reading // the most reliable reading for which an entry is similar
	}{
		{"P-4711", "P4711", Verified}, {"12.345.678", "12345678", Verified}, {"P-004711", "P 4711", Verified}, {"4711", "4711.0", Verified},
		{"004711", "OO47l1", Verified}, {"Р-4711", "P-4711", Verified}, {"Jan Müller", "JAN MUELLER", Verified}, {"Jan Müller", "Jan Muller", Verified},
		{"Berg, Maeve", "Maeve Berg", Verified}, {"Maeve Berg", "Berg, Maeve", Verified}, {"Anne-Marie Roth", "Anne Marie Roth", Verified},
		{"004711", "004712", Stated}, {"004711", "00411", Stated}, {"004711", "0047211", Stated}, {"Maeve Berg", "Maeve Borg", Stated},
		{"004711", "004722", never}, {"004711", "004711", never}, {"004799|4711", "004711", never},
		{"M-20417 (since May)", "M-20417", Verified}, {"M-20417, M-20999", "M20999", Verified}, {"Acme Ltd (closed)", "Acme Ltd", Verified},
		{"Dr. Ida Holm", "Holm, Ida", Verified}, {"Ida Holm", "Mrs Ida Holm", Verified},
		{"Acme Trading Ltd", "Zenith Trading Ltd", never}, {"M-20417 (2026)", "M-31555 (2026)", never},
		{"DZ|IR", "DE", Handwritten},
		{dense, "00471B", Stated}, {dense, "004771", Recognised}, {dense, "00411", Recognised}, {dense, "004721", Handwritten}, {dense, "005821", never},
	} {
		l := keyList(t, strings.Split(c.keys, "|"))
		for reading := range never {
			if got := l.Similar(c.key, reading); (len(got) > 0) != (reading >= c.from) {
				t.Errorf("%s in %.20s with the reading %d: got the rows %v", c.key, c.keys, reading, got)
			}
		}
	}
}

// TestSimilar_StopsFewRightKeys counts the numbers that are not in a block list, but are taken for one of its entries.
func TestSimilar_StopsFewRightKeys(t *testing.T) {
	const documents = 2000
	random := testenv.Rand(t, 1, 2)
	pick := func(count, among int) (keys []string) {
		for _, n := range random.Perm(among)[:count] {
			keys = append(keys, fmt.Sprintf("%06d", n))
		}
		return keys
	}
	for _, c := range []struct {
		name string
		keys []string
		// among is the range of all numbers, and most holds the percentages that may be stopped, by reading.
		among int
		most  [3]int
	}{
		{"200 of a million", pick(200, 1_000_000), 1_000_000, [3]int{0, 3, 3}},
		{"200 of 10,000", pick(200, 10_000), 10_000, [3]int{0, 0, 17}},
		{"200,000 in a row, of a million", serialNumbers(100_000, 200_000), 1_000_000, [3]int{0, 0, 17}},
		{"200,000 of a million", pick(200_000, 1_000_000), 1_000_000, [3]int{0, 0, 90}},
	} {
		l, stopped := keyList(t, c.keys), [3]int{}
		for n := 0; n < documents; {
			key := fmt.Sprintf("%06d", random.IntN(c.among))
			if _, isListed := l.Find(key); isListed {
				continue
			}
			for reading := range stopped {
				stopped[reading] += min(1, len(l.Similar(key, Reading(reading))))
			}
			n++
		}
		t.Logf("%s: of %d keys, %d verified, %d stated and %d recognised ones are stopped", c.name, documents, stopped[0], stopped[1], stopped[2])
		for reading, most := range c.most {
			if 100*stopped[reading] > most*documents {
				t.Errorf("%s: the reading %d stops more than %d %%", c.name, reading, most)
			}
		}
	}
}

func BenchmarkSimilar(b *testing.B) {
	l := keyList(b, serialNumbers(100_000, 200_000))
	l.Similar("", Verified) // builds the index
	for b.Loop() {
		l.Similar("404711", Recognised)
	}
}
