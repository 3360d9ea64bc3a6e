package masterdata_test

import (
	"testing"

	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

func TestCompareNames(t *testing.T) {
	t.Parallel()
	for want, pairs := range map[masterdata.NameMatch][][2]string{
		masterdata.NamesEqual: {
			{"Möhl GmbH", "MOEHL GmbH & Co. KG"}, {"SARL Dupont", "Dupont S.A.R.L."}, {"IBM", "I.B.M. Ltd."},
			{"Orkid Trading Sdn Bhd", "ORKID TRADINGSDN BHD"}, {"AS Bau", "AS Bau GmbH"},
		},
		masterdata.NameMisspelt: {{"Quellmoor GmbH", "Quelmoor GmbH"}, {"Harbour Works Ltd", "Harbor Works Limited"}},
		masterdata.NameShortened: {
			{"Quellmoor", "Quellmoor Logistik GmbH"}, {"Logistik GmbH", "Quellmoor Logistik GmbH"}, {"IBM", "IBM Deutschland GmbH"},
		},
		masterdata.NamesDiffer: {
			{"Quellmoor GmbH", "Quellmoor Logistik GmbH"}, {"AS Bau GmbH", "AB Bau GmbH"}, {"Bauer GmbH", "Mauer GmbH"},
			{"Ash", "Cash Office Ltd"}, {"", ""}, {"", "Möhl"}, {"***", "---"},
		},
	} {
		for _, p := range pairs {
			if got, reverse := masterdata.CompareNames(p[0], p[1]), masterdata.CompareNames(p[1], p[0]); got != want || reverse != want {
				t.Errorf("%q and %q: got %d and, reversed, %d; want %d", p[0], p[1], got, reverse, want)
			}
		}
	}
}

// Supplier IDs, duplicate claims and export batches store hashes of these keys.
func TestStoredNameKeyNeverChanges(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"Möhl GmbH": "mohl", "Moehl GmbH": "moehl", "Quellmoor Logistik GmbH": "quellmoorlogistik", "GmbH": "gmbh", "": "",
	} {
		if got := masterdata.StoredNameKey(name); got != want {
			t.Errorf("%q: got %q, want %q", name, got, want)
		}
	}
}

// The keys are those of release 0.10.0, which knew fewer legal forms and removed all marks.
func TestStoredNameKeyInOtherScripts(t *testing.T) {
	for name, want := range map[string]string{
		"青嵐紙業股份有限公司": "青嵐紙業股份", "ガス株式会社": "カス", "شركة النور": "شركةالنور", "ООО Журавль": "журавль", "บริษัท ปู": "บรษทป",
	} {
		if got := masterdata.StoredNameKey(name); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
