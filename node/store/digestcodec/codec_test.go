package digestcodec

import (
	"errors"
	"reflect"
	"testing"
	"time"
)

type sample struct {
	text     string
	number   int64
	score    float64
	at       time.Time
	yes, no  bool
	next     *sample
	children []sample
}

func (s *sample) code(c *Codec) {
	c.Strings(&s.text)
	Int(c, &s.number)
	c.Float(&s.score)
	c.Time(&s.at)
	c.Flags(&s.yes, &s.no)
	Optional(c, &s.next, (*sample).code)
	Slice(c, &s.children, (*sample).code)
}

func TestRoundTrip(t *testing.T) {
	t.Parallel()
	want := sample{
		text: "Müller", number: -7, score: 0.93, at: time.Unix(1_800_000_000, 5).UTC(), yes: true,
		next: &sample{no: true}, children: []sample{{text: "a"}, {}},
	}
	data := Encode(want.code)
	var got sample
	if err := Decode(data, got.code); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v (%v)", got, want, err)
	}
	for n := range len(data) {
		if err := Decode(data[:n], new(sample).code); !errors.Is(err, ErrMalformed) {
			t.Errorf("the first %d of %d bytes: got %v, want ErrMalformed", n, len(data), err)
		}
	}
	if err := Decode(append(data, 0), new(sample).code); !errors.Is(err, ErrMalformed) {
		t.Errorf("a trailing byte: got %v, want ErrMalformed", err)
	}
}
