package value

import (
	"testing"
)

func TestRepairAddress(t *testing.T) {
	t.Parallel()
	clear := map[string]bool{"laman": true, "stret": true, "perindustrlan": true}
	for _, c := range []struct{ read, want string }{
		{"Jelan Kelpoi", "Jalan Kelpoi"},
		{"Taman Rlmbunan", "Taman Rlmbunan"}, // no word that is known
		{"LAMAN RIMBUNAN,", "LAMAN RIMBUNAN,"},
		{"Kawasan Perindustrlan", "Kawasan Perindustrian"},
		{"1OT 1673-A", "LOT 1673-A"},
		{"Stret Laman", "Street Laman"},
		{"HAMAN RIMBUNAN,", "TAMAN RIMBUNAN,"},
		{"4330O SERI KEMBANGAN,", "43300 SERI KEMBANGAN,"},
		{"O1067 Dresden", "01067 Dresden"},
		{"LOT 1OA, 12O JALAN", "LOT 1OA, 12O JALAN"}, // too few digits to tell
		{"1000AO AMSTERDAM", "1000AO AMSTERDAM"},
	} {
		if got := RepairAddress(c.read, clear); got != c.want {
			t.Errorf("%q: got %q, want %q", c.read, got, c.want)
		}
	}
}

func TestRepairName(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ read, want string }{
		{"TWO EIGHT SEAFOOD SDN DHD", "TWO EIGHT SEAFOOD SDN BHD"},
		{"SWIFT TRAM SLN! BHD", "SWIFT TRAM SDN BHD"},
		{"ORIENT INTERNATIONALSDN BHD", "ORIENT INTERNATIONAL SDN BHD"},
		{"Dune Parking Søn Bhd", "Dune Parking Sdn Bhd"},
		{"GRAND FORTY SEN 3HD 28-05", "GRAND FORTY SDN BHD 28-05"},
		{"TIAN VOO BHD", "TIAN VOO BHD"}, // a public company has one word
		{"SMITH & SON LTD", "SMITH & SON LTD"},
		{"ALPHA SON BERHAD", "ALPHA SDN BERHAD"},
		{"MORNING SUN BERHAD", "MORNING SUN BERHAD"},
		{"SMITH & SON", "SMITH & SON"}, // half of a form ends no name
		{"KEDAI MAJU 5/8", "KEDAI MAJU S/B"},
		{"KELLER BAU 6MBH", "KELLER BAU GMBH"},
		{"Rossi S.r.I. Milano", "Rossi S.r.l. Milano"},
		{"Nowak Sp. z 0.0.", "Nowak Sp. z o.o."},
		{"LAND AND HAND", "LAND AND HAND"},
	} {
		if got := RepairName(c.read); got != c.want {
			t.Errorf("%q: got %q, want %q", c.read, got, c.want)
		}
	}
}
