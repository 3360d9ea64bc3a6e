package main

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// heldOutIdentifier generates the i-th synthetic identifier, in a held-out format. These formats come from
// personal letters, forms and receipts, and were not consulted when the redaction rules were designed.
func heldOutIdentifier(r *rand.Rand, i int) identifier {
	digits := func(n int) string {
		out := make([]byte, n)
		for k := range out {
			out[k] = byte('0' + r.IntN(10))
		}
		out[0] = byte('1' + r.IntN(9))
		return string(out)
	}
	pick := func(of ...string) string { return of[r.IntN(len(of))] }
	last := pick("Yılmaz", "Brandstetter", "Ramasamy", "Okonkwo", "Sørensen", "Nguyen", "Ferreira", "Holzapfel", "Wiśniewski", "Papadakis")
	first := pick("Özlem", "Hans-Peter", "Muthu", "Chidi", "Astrid", "Thi Lan", "Inês", "Gudrun", "Zofia", "Nikos")
	day, month, year := 1+r.IntN(28), r.IntN(12), 1941+r.IntN(60)
	switch i % 20 {
	case 0:
		return identifier{"name, turned round", last, last + ", " + first}
	case 1:
		return identifier{"name in capitals", last, strings.ToUpper(first + " " + last)}
	case 2:
		return identifier{"name in small letters", last, "für " + strings.ToLower(first+" "+last)}
	case 3:
		return identifier{"name with a degree", last, pick("Dr. med. ", "Dipl.-Ing. ", "Prof. ") + last}
	case 4:
		return identifier{"name of a father", last, first + " " + pick("a/l ", "s/o ", "bin ", "ibn ") + last}
	case 5:
		return identifier{"signature", last, "gez. " + last}
	case 6:
		born := fmt.Sprintf("%d. %s %d", day, []string{"Januar", "Februar", "März", "April", "Mai", "Juni", "Juli", "August", "September", "Oktober", "November", "Dezember"}[month], year)
		return identifier{"date of birth in words", born, "* " + born + " in Ulm"}
	case 7:
		born := fmt.Sprintf("%02d%02d%02d", day, month+1, year%100)
		return identifier{"date of birth without points", born, pick("Jahrgang ", "gb ", "PNR ") + born}
	case 8:
		born := fmt.Sprintf("%02d.%02d.%02d", day, month+1, year%100)
		return identifier{"date of birth, short", born, last + " " + born}
	case 9:
		tel := "0" + digits(3) + "." + digits(3) + "." + digits(4)
		return identifier{"telephone with points", tel, pick("ring ", "priv. ", "") + tel}
	case 10:
		tel := digits(3) + " " + digits(2) + " " + digits(2)
		return identifier{"telephone without its town", tel, "erreichbar unter " + tel}
	case 11:
		plate := pick("B", "M", "HH") + "-" + pick("MW", "XY", "KL") + " " + digits(4)
		return identifier{"number plate", plate, pick("Kennzeichen ", "", "Fahrzeug ") + plate}
	case 12:
		id := "C" + digits(2) + "X" + digits(2) + "T" + digits(2)
		return identifier{"identity card", id, pick("Ausweis ", "ID ", "") + id}
	case 13:
		account := digits(7)
		return identifier{"old account number", account, "Kto " + account + " BLZ " + digits(3) + " " + digits(3) + " " + digits(2)}
	case 14:
		mail := strings.ToLower(pick("gudrun", "nikos", "astrid")) + digits(2) + " (at) example . com"
		return identifier{"e-mail, spelt", mail, mail}
	case 15:
		handle := "@" + strings.ToLower(last) + digits(2)
		return identifier{"name on a network", handle, pick("insta ", "", "folgt ") + handle}
	case 16:
		street := pick("Lindenhof", "Am Anger", "Ulica Polna", "Rua Direita") + " " + digits(2)
		return identifier{"where somebody lives", street, "wohnhaft " + street}
	case 17:
		member := digits(3) + "-" + digits(3)
		return identifier{"short number of a member", member, pick("Mitglied ", "Stammkunde ", "Karte-") + member}
	case 18:
		return identifier{"name before a date", last, last + " " + fmt.Sprintf("%02d.%02d.2018", day, month+1)}
	}
	room := digits(3)
	return identifier{"guest and room", last, "Zi. " + room + " " + last + "/" + first}
}
