package doctypes

import "testing"

func TestFindReferences(t *testing.T) {
	t.Parallel()
	for setting, want := range map[string]bool{
		`{"setting":{"type":"lease"}}`:                        true,
		`{"policy":{"rules":[{"type":"lease"}]}}`:             true,
		`{"types":["invoice","lease"]}`:                       true,
		`{"setting":{"sees":"legal = contract, lease; a=b"}}`: true,
		`not JSON`: true,
		`{"name":"lease","type":"lease_renewal"}`:  false,
		`{"setting":{"sees":"legal = leases"}}`:    false,
		`{"former_filters":[{"types":["lease"]}]}`: false,
	} {
		uses := FindReferences("lease", map[string][]byte{"a": []byte(setting)}, func(key string, _ any) Use { return Use{Name: key} })
		if (len(uses) == 1) != want {
			t.Errorf("%s gives %v", setting, uses)
		}
	}
}
