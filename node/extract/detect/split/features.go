package split

import (
	"math"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect/linear"
	"github.com/recto-edge/recto/node/extract/structure/pagenumber"
)

// featureNames name what two neighbouring pages say about a document ending
// between them, in the order of features.
var featureNames = []string{
	"always", "restarts", "goes_on", "follows", "was_last", "of_changes", "of_same",
	"size", "turned", "other_source", "head_same", "foot_same", "words_same", "ids_in_place", "ids_elsewhere", "ids_other",
	"print_size", "margin", "narrow_changes", "ends_early", "begins_low", "date_at_top", "title_at_top", "digits_change",
}

// side is a page as the boundary beside it sees it.
type side struct {
	page            doc.Page
	head, foot, all map[string]bool
	ids             map[string][2]float64 // words with digits, and where they stand in shares of the page
	number, of      int                   // as printed: "page 2 of 3"; 0 when it is not
	tall            float64               // times as high as it is wide
	height          float64               // of its words, as a share of its width
	left, width     float64               // of the print, the same
	bottom, top     float64               // of the print, as shares of its height
	digits          float64               // share of its characters
	dated, titled   bool
}

var (
	dateForms = pattern.New(`\b\d{1,2}[./-]\d{1,2}[./-]\d{2,4}\b|\b\d{4}-\d{2}-\d{2}\b|\b\d{1,2}\.?\s+\p{L}{3,9}\.?,?\s+\d{4}\b|\b\p{L}{3,9}\s+\d{1,2},?\s+\d{4}\b`)
)

// valueForm is a number that names nothing: an amount, a date or a time.
var valueForm = pattern.New(`^\D?\d[\d.,' ]*[.,]\d{1,2}\D{0,3}$|^\d{1,2}[./-]\d{1,2}[./-]\d{2,4}$|^\d{4}-\d{2}-\d{2}$|^\d{1,2}:\d{2}`)

const (
	headShare   = 0.2  // of a page's height, where its head ends
	footShare   = 0.88 // and where its foot begins
	narrow      = 0.5  // of a page's width: print that takes less is a till roll on a sheet
	unknownLike = 0.3  // how alike two sets of words count of which one is empty
)

func newSide(p doc.Page) *side {
	s := &side{page: p, head: map[string]bool{}, foot: map[string]bool{}, all: map[string]bool{}, ids: map[string][2]float64{}, top: 1, left: 1}
	w, h := max(float64(p.Width), 1), max(float64(p.Height), 1)
	var heights, letters, digits, right float64
	for _, word := range p.Words {
		key := strings.ToLower(strings.TrimFunc(word.Text, func(r rune) bool { return !value.IsAlnum(r) }))
		y := float64(word.Box[1]+word.Box[3]) / 2 / h
		s.top, s.bottom = min(s.top, y), max(s.bottom, y)
		s.left, right = min(s.left, float64(word.Box[0])/w), max(right, float64(word.Box[2])/w)
		heights += float64(word.Box.H()) / w
		d, _ := value.Counts(key)
		letters, digits = letters+float64(len(key)), digits+float64(d)
		if len(key) < 3 {
			continue
		}
		s.all[key] = true
		if y < headShare {
			s.head[key] = true
		}
		if y > footShare {
			s.foot[key] = true
		}
		if d >= 3 && len(key) >= 5 && !valueForm.MatchString(key) {
			s.ids[key] = [2]float64{float64(word.Box[0]) / w, y}
		}
	}
	s.tall = h / w
	s.width, s.height, s.digits = max(right-s.left, 0), heights/max(float64(len(p.Words)), 1), digits/max(letters, 1)
	at, lines := pagenumber.Read(p), pagenumber.Lines(p)
	s.number, s.of = at.Number, at.Of
	for _, text := range lines[:min(len(lines), 12)] {
		s.dated = s.dated || dateForms.MatchString(text)
		s.titled = s.titled || title.MatchString(text)
	}
	return s
}

// title is what a document calls itself, alone on a line.
var title = locale.NewPattern(`(?i)^[ .:#]*(?:{invoices}|{credit notes}|{offers}|{order confirmations}|{delivery papers}|{statements}|{reminders}|{other papers})[ .:#]*$`)

// features gives what pages a and b, one after the other, say.
func features(a, b *side) []float64 {
	inPlace, elsewhere, other := sharedIDs(a, b)
	both := a.number > 0 && b.number > 0
	return []float64{
		1,
		linear.Flag(b.number == 1 && (b.of != 1 || a.of <= 1)),
		linear.Flag(b.number > 1),
		linear.Flag(both && b.number == a.number+1),
		linear.Flag(a.of > 0 && a.number == a.of),
		linear.Flag(a.of > 0 && b.of > 0 && a.of != b.of),
		linear.Flag(a.of > 1 && a.of == b.of && b.number == a.number+1),
		min(4*math.Abs(math.Log(a.tall/b.tall)), 2),
		linear.Flag(a.page.Rotation != b.page.Rotation),
		linear.Flag(a.page.Source != b.page.Source),
		alike(a.head, b.head), alike(a.foot, b.foot), alike(a.all, b.all),
		math.Log1p(inPlace) / 2, math.Log1p(elsewhere), linear.Flag(inPlace+elsewhere == 0 && other > 2),
		min(math.Abs(math.Log((a.height+1e-4)/(b.height+1e-4))), linear.Cap),
		min(10*math.Abs(a.left-b.left), 2),
		linear.Flag((a.width < narrow) != (b.width < narrow)),
		1 - a.bottom, b.top, linear.Flag(b.dated), linear.Flag(b.titled),
		min(4*math.Abs(a.digits-b.digits), 2),
	}
}

// samePlace is by which share of the page the same word may stand elsewhere on the
// next page and still be taken for a part of the letterhead.
const samePlace = 0.03

// sharedIDs counts the numbers of b that a has: in the same place, where the phone
// and tax numbers of a letterhead stand, or elsewhere, as when a page refers to
// the one before; and those that a has not.
func sharedIDs(a, b *side) (inPlace, elsewhere, other float64) {
	for id, at := range b.ids {
		was, ok := a.ids[id]
		switch {
		case !ok:
			other++
		case math.Abs(was[0]-at[0]) < samePlace && math.Abs(was[1]-at[1]) < samePlace:
			inPlace++
		default:
			elsewhere++
		}
	}
	return inPlace, elsewhere, other
}

// together says whether something on the pages forbids to part them without a
// person: a page number that goes on, or a number of the first page that the
// second refers to.
func together(a, b *side) bool {
	_, elsewhere, _ := sharedIDs(a, b)
	return b.number > 1 || a.number < a.of || elsewhere > 0
}

// alike is the share of the words of the smaller set that the other has too; two
// empty sets are neither alike nor different.
func alike(a, b map[string]bool) float64 {
	if len(a) == 0 || len(b) == 0 {
		return unknownLike
	}
	if len(b) < len(a) {
		a, b = b, a
	}
	var n float64
	for w := range a {
		n += linear.Flag(b[w])
	}
	return n / float64(len(a))
}
