package backups

import (
	"testing"
	"time"
)

func TestNamed_FullWhenTheBaseIsGone(t *testing.T) {
	t.Parallel()
	good := time.Date(2026, 12, 21, 2, 0, 0, 5, time.UTC)
	there := []string{"recto-20261220-020000-full.tar", "recto-20261221-020000-next.tar"}
	if name, full := (Schedule{}).nextBackupName(there, good, good.AddDate(0, 0, 1)); full {
		t.Errorf("with its base: %s", name)
	}
	if name, full := (Schedule{}).nextBackupName(there[:1], good, good.AddDate(0, 0, 1)); !full {
		t.Errorf("without its base: %s", name)
	}
}

func TestNewKeyStartsWithFullBackup(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)
	before, after := Schedule{Address: "/b", To: "age1old"}, Schedule{Address: "/b", To: "age1new"}
	first, _ := before.nextBackupName(nil, time.Time{}, now)
	// Earlier releases did not store the key in the state.
	state := scheduleState{Of: before.digest(), At: before.Address, Good: now}.forSettings(before)
	if state.due("02:00", now) || state.forSettings(Schedule{Address: "/b", To: before.To, Keep: "9"}).due("02:00", now) {
		t.Error("a backup is due although the key is unchanged")
	}
	state = state.forSettings(after)
	if _, full := after.nextBackupName([]string{first}, state.Good, now.Add(time.Minute)); !full || !state.due("02:00", now) {
		t.Errorf("no full backup is due after the key changed: %+v", state)
	}
}

func TestScheduleNeedsAKeyOrTheChoiceOfNone(t *testing.T) {
	t.Parallel()
	const key = "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"
	plain, chosen, keyed := Schedule{Address: "/b"}, Schedule{Address: "/b", Unencrypted: true}, Schedule{Address: "/b", To: key}
	for name, c := range map[string]struct {
		updated, stored Schedule
		isValid         bool
	}{
		"new without a choice": {plain, Schedule{}, false}, "new without a key": {chosen, Schedule{}, true}, "new with a key": {keyed, Schedule{}, true},
		"key omitted": {plain, keyed, false}, "choice withdrawn": {plain, chosen, false}, "stored without a choice": {plain, plain, true},
	} {
		if err := c.updated.withEncryptionChoice(c.stored).Check(); (err == nil) != c.isValid {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
