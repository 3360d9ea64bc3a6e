package datev

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// columnNames returns the 125 column names of format version 13, in order and encoded as Windows-1252.
func columnNames() []string {
	out := []string{"Umsatz (ohne Soll/Haben-Kz)", "Soll/Haben-Kennzeichen", "WKZ Umsatz", "Kurs", "Basis-Umsatz", "WKZ Basis-Umsatz", "Konto", "Gegenkonto (ohne BU-Schlüssel)", "BU-Schlüssel",
		"Belegdatum", "Belegfeld 1", "Belegfeld 2", "Skonto", "Buchungstext", "Postensperre", "Diverse Adressnummer", "Geschäftspartnerbank", "Sachverhalt", "Zinssperre", "Beleglink"}
	for i := range 8 {
		out = append(out, fmt.Sprintf("Beleginfo - Art %d", i+1), fmt.Sprintf("Beleginfo - Inhalt %d", i+1))
	}
	out = append(out, "KOST1 - Kostenstelle", "KOST2 - Kostenstelle", "Kost-Menge", "EU-Land u. UStID (Bestimmung)", "EU-Steuersatz (Bestimmung)", "Abw. Versteuerungsart", "Sachverhalt L+L",
		"Funktionsergänzung L+L", "BU 49 Hauptfunktionstyp", "BU 49 Hauptfunktionsnummer", "BU 49 Funktionsergänzung")
	for i := range 20 {
		out = append(out, fmt.Sprintf("Zusatzinformation - Art %d", i+1), fmt.Sprintf("Zusatzinformation- Inhalt %d", i+1))
	}
	out = append(out, "Stück", "Gewicht", "Zahlweise", "Forderungsart", "Veranlagungsjahr", "Zugeordnete Fälligkeit", "Skontotyp", "Auftragsnummer", "Buchungstyp", "USt-Schlüssel (Anzahlungen)",
		"EU-Land (Anzahlungen)", "Sachverhalt L+L (Anzahlungen)", "EU-Steuersatz (Anzahlungen)", "Erlöskonto (Anzahlungen)", "Herkunft-Kz", "Buchungs GUID", "KOST-Datum", "SEPA-Mandatsreferenz",
		"Skontosperre", "Gesellschaftername", "Beteiligtennummer", "Identifikationsnummer", "Zeichnernummer", "Postensperre bis", "Bezeichnung SoBil-Sachverhalt", "Kennzeichen SoBil-Buchung",
		"Festschreibung", "Leistungsdatum", "Datum Zuord. Steuerperiode", "Fälligkeit", "Generalumkehr (GU)", "Steuersatz", "Land", "Abrechnungsreferenz", "BVV-Position", "EU-Land u. UStID (Ursprung)",
		"EU-Steuersatz (Ursprung)", "Abw. Skontokonto")
	for i, name := range out {
		out[i] = toWindows1252(name)
	}
	return out
}

// Zero-based indexes of the columns that are filled in.
const (
	colAmount, colSide, colCurrency = 0, 1, 2
	colAccount, colAgainst, colKey  = 6, 7, 8
	colDay, colNumber, colText      = 9, 10, 13
	colBlocked                      = 14
	colInfo, colContent             = 20, 21
	colExtraKind, colExtraContent   = 47, 48
	colLocked, colDelivered         = 113, 114
	colPeriod, colDue               = 115, 116
	columnCount                     = 125
)

// writeBooking appends a booking to the file as one row.
func (b *Writer) writeBooking(r posting) {
	side, cents := "H", r.cents // credit: owed to the vendor
	if cents < 0 {
		side, cents = "S", -cents
	}
	row := make([]string, columnCount)
	row[colAmount], row[colSide], row[colCurrency] = fmt.Sprintf("%d,%02d", cents/100, cents%100), quoted(side, 1), quoted("EUR", 3)
	row[colAccount], row[colAgainst], row[colKey] = r.account, r.expense, quoted(r.key, 4)
	row[colDay], row[colNumber], row[colText] = formatDate(r.day, "0201"), quoted(sanitiseReference(r.number), 36), quoted(r.vendor, 60)
	row[colInfo], row[colContent] = quoted("Recto", 20), quoted(string(r.document), 210)
	for i, n := range r.notes {
		row[colInfo+2*(i+1)], row[colContent+2*(i+1)] = quoted(n.kind, 20), quoted(n.text, 210)
	}
	if r.method != "" {
		row[colExtraKind], row[colExtraContent] = quoted("Zahlweg", 20), quoted(r.method, 210)
	}
	if r.isBlocked {
		row[colBlocked] = "1"
	}
	row[colLocked], row[colDue] = "0", formatDate(r.due, "02012006")
	if b.set.Delivered { // DATEV requires both or neither
		row[colDelivered], row[colPeriod] = formatDate(r.delivered, "02012006"), formatDate(r.delivered, "02012006")
	}
	b.out.WriteString(strings.Join(row, ";") + "\r\n")
}

// formatDate converts a YYYY-MM-DD date to layout. It returns "" for an invalid date.
func formatDate(date, layout string) string {
	t, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return ""
	}
	return t.Format(layout)
}

// sanitiseReference removes the characters from an invoice number that DATEV does not allow in its reference
// column (Belegfeld 1). It also removes leading characters that a spreadsheet would treat as the start of a
// formula. These cannot be escaped as usual, because DATEV forbids the apostrophe.
func sanitiseReference(s string) string {
	allowed := strings.Map(func(r rune) rune {
		if r < 128 && (r >= '0' && r <= '9' || r >= 'A' && r <= 'Z' || r >= 'a' && r <= 'z' || strings.ContainsRune("$&%*+-/", r)) {
			return r
		}
		return -1
	}, s)
	return strings.TrimLeft(allowed, formulaStarts)
}

// formulaStarts are the characters with which a spreadsheet formula begins.
const formulaStarts = "=+-@"

// quoted returns s as a quoted DATEV text cell of at most maxLen characters. Letters are transliterated, control
// characters become spaces, and a text that a spreadsheet would evaluate gets a leading apostrophe.
func quoted(s string, maxLen int) string {
	s = strings.Join(strings.FieldsFunc(transliterate(s), func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) }), " ")
	if s != "" && strings.ContainsAny(s[:1], formulaStarts) {
		s = "'" + s
	}
	if r := []rune(s); len(r) > maxLen {
		s = string(r[:maxLen])
	}
	return `"` + strings.ReplaceAll(toWindows1252(s), `"`, `""`) + `"`
}

// windows1252High holds the characters at 0x80 to 0x9F in Windows-1252, where it differs from ISO 8859-1.
var windows1252High = []rune("€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ")

// toWindows1252 encodes s as Windows-1252, as the format requires. Unsupported characters become "?".
func toWindows1252(s string) string {
	out := make([]byte, 0, len(s))
	for _, r := range s {
		switch i := slices.Index(windows1252High, r); {
		case r < 0x80 || r >= 0xA0 && r <= 0xFF:
			out = append(out, byte(r))
		case i >= 0 && r != utf8.RuneError:
			out = append(out, byte(0x80+i))
		default:
			out = append(out, '?')
		}
	}
	return string(out)
}
