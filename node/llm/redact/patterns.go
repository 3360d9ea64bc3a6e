package redact

import (
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// identifierPattern detects one kind of sensitive identifier in text, such as an IBAN, so that it can be redacted.
type identifierPattern struct {
	kind Kind
	// re finds possible identifiers; its last group captures the identifier.
	re *regexp.Regexp
	// valid reports whether the match line[from:to] really is such an identifier.
	valid func(line string, from, to int) bool
}

// identifierPatterns are tried in this order, the most reliable first.
var identifierPatterns = []identifierPattern{
	{Email, regexp.MustCompile(`(?i)[a-z0-9][a-z0-9._%+\-]*\s?@\s?[a-z0-9](?:[a-z0-9\-]*[a-z0-9])?(?:\.[a-z0-9\-]+)*\.[a-z]{2,12}`), acceptAny},
	{IBAN, regexp.MustCompile(`\b[A-Za-z]{2}\s?[\dOIlS]{2}(?:[\s\-]?[A-Z0-9]{4}){2,7}(?:[\s\-]?[A-Z0-9]{1,3})?\b`), minDigits(9)},
	{Birth, labelledPattern(`date of birth|birth ?date|d\.?o\.?b|born|geburtsdatum|geburtstag|geb\.? ?am|geb|geboren|date de naissance|n[ée]e? le|fecha de nacimiento|data di nascita|geboortedatum`, `\d{1,4}[./\- ]+(?:\d{1,2}|\pL{3,9})[./\- ,]+\d{2,4}`), acceptAny},
	{Tax, labelledPattern(`ust-?id(?:-?nr)?|vat(?: reg)?(?: no| number| id)?|gst(?: reg)?(?: no| id)?|steuer-?(?:nr|nummer)|st\.?-?nr|steuer-?id(?:-?nr)?|tax (?:id|no|number)|t\.?v\.?a\.?(?: intracom\pL*)?|n\.?i\.?f|c\.?i\.?f|p\.? ?iva|partita iva|codice fiscale|siren|siret|btw(?:-?nr)?|ssn|ein|abn|nip|pan|tin|mwst-?nr|uid(?:-?nr)?|svnr|sozialversicherungsnummer|social security(?: no| number)?|national insurance(?: no| number)?`, `[A-Z0-9][A-Z0-9 ./\-]{4,22}[A-Z0-9]`), minDigits(5)},
	{Tax, regexp.MustCompile(`\b(?:ATU|CHE|DE|FR|IT|ES|NL|BE|LU|DK|SE|FI|PL|CZ|SK|HU|SI|HR|RO|BG|GR|EL|PT|IE|GB|EE|LV|LT|MT|CY|NO|XI)[ .\-]?[A-Z0-9](?:[ .\-]?[A-Z0-9]){6,12}\b`), minDigits(7)},
	{Tax, regexp.MustCompile(`\b\d{2,3}[/ ]\d{3,4}/\d{4,5}\b`), acceptAny},
	{Card, regexp.MustCompile(`(?:^|[^\pL\pN])((?:[\dXx*•]{4}[ \-]?){3}[\dXx*•]{1,7})\b`), minDigits(4)},
	{Phone, labelledPattern(`tele(?:phone|fon|phon|fax)|tel|phone|fon|fax|mobile?|mobil|cell|handy|hotline|t[ée]l|h/p|hp|call|whatsapp`, `[+(]?[\d(][\d ()./\-–]{4,22}\d`), minDigits(6)},
	{Phone, regexp.MustCompile(`(?:\+|\b00)[1-9][\d ()./\-–]{6,20}\d`), minDigits(8)},
	{Phone, regexp.MustCompile(`\(0?\d{2,5}\) ?\d[\d \-]{4,12}\d`), minDigits(8)},
	{Number, regexp.MustCompile(`\b(?:[A-Z]{1,4}[\-]?)?\d(?:[\-/]?\d){8,29}\b`), acceptAny},
	{Number, regexp.MustCompile(`\b[A-Z0-9]{10,30}\b`), minDigits(6)},
	{Name, labelledPattern(`patient(?:in)?|insured|versicherte[rn]?|mr\.?|mrs\.?|ms\.?|herrn?|frau|monsieur|madame|mme|attn\.?|attention|z\. ?hd\.?|c/o|contact|ansprechpartner(?:in)?|cashier|bediener|server|served by|customer name|name des kunden|account (?:holder|name)|kontoinhaber(?:in)?`, `\p{Lu}[\pL'’\-]+(?: (?:\p{Lu}\.|von|van|de|der|di|du|la|le)){0,2}(?: \p{Lu}[\pL'’\-]+){0,2}`), acceptAny},
}

// labelledPattern builds a regular expression for a value that follows a label. labels holds the possible labels,
// separated by "|"; their case is ignored. valuePattern matches the value, which is captured.
func labelledPattern(labels, valuePattern string) *regexp.Regexp {
	return regexp.MustCompile(`(?:^|[^\pL\pN])(?i:` + labels + `)(?i:[\s.:#=]|nr|no|number|nummer|is)*[\s.:#=]+(` + valuePattern + `)`)
}

// acceptAny is a validator that accepts every match.
func acceptAny(string, int, int) bool { return true }

// minDigits returns a validator that accepts a match with at least n digits, or a masked number with at least one
// digit.
func minDigits(n int) func(line string, from, to int) bool {
	return func(line string, from, to int) bool {
		d, _ := value.Counts(line[from:to])
		hidden := strings.Count(line[from:to], "*") + strings.Count(strings.ToUpper(line[from:to]), "XX")
		return d >= n || d > 0 && hidden > 2
	}
}
