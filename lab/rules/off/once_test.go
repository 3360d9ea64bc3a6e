package off

import (
	"slices"
	"testing"
)

func TestOnceFollowsItsLists(t *testing.T) {
	Begin()
	made := 0
	inner := Once(func() bool { return Words(3) })
	outer := Once(func() bool { made++; return inner() && Goes(4) })
	inner() // so that outer learns of the list from what was kept
	outer()
	Reached()
	if outer(); !slices.Equal(Reached(), []int32{3}) {
		t.Error("who asks for what was kept does not come to its list")
	}
	SetDisabled(3, 3, true)
	without := outer()
	SetDisabled(3, 3, false)
	if without || !outer() || made != 2 {
		t.Errorf("without the list %v, with it %v, made %d times", without, outer(), made)
	}
}
