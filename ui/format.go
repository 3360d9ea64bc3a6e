package ui

import (
	"fmt"
	"html/template"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/sys/charset"
)

// functions are what templates can call.
func functions(m messages) template.FuncMap {
	return template.FuncMap{
		"t":        m.text,
		"first":    m.first,
		"count":    m.count,
		"known":    m.known,
		"title":    m.title,
		"byTitle":  m.byTitle,
		"typeMenu": m.typeMenu,

		"usedFirst":     m.usedFirst,
		"mostUsedFirst": m.mostUsedFirst,

		"encodings":       encodingMenu,
		"exportFormats":   func() []string { return formatMenu(doc.ExportFormats) },
		"templateFormats": func() []string { return formatMenu(doc.TemplateFormats()) },

		"approvalLimits": m.approvalLimits,
		"part":           m.part,
		"scripts":        m.forScripts,
		"icon":           icon,
		"bytes":          func(n int64) string { return strings.Replace(m.decimal(size(n)), "B", m["language.byte"], 1) },
		"decimal":        m.decimal,
		"number":         func(n any) string { return grouped(fmt.Sprint(n)) },
		"percent":        func(f float64) string { return m.decimal(percent(f)) },
		"bar":            func(f float64) int { return int(math.Round(clamp(f) * 100)) },
		"moment":         moment,
		"short":          short,
		"tells":          tells,
		"check":          m.check,
		"why":            m.why,
		"cell":           newGridCell,
		"query":          query,
		"ms":             func(n int) string { return m.decimal(milliseconds(n)) },
		"minus":          func(a, b int) int { return a - b },
		"pair":           func(a, b any) [2]any { return [2]any{a, b} },
		"list":           func(all ...any) []any { return all },
		"act":            func(path, label, means, tone string) act { return act{path, label, means, tone} },
		"lower":          strings.ToLower,
		"shown":          m.shown,
		"amount":         m.amount,
		"threeDecimals":  func() string { return strings.Join(locale.ThreeDecimalCurrencies(), " ") },
		"money": func(v string) string {
			sum, currency, _ := strings.Cut(v, " ")
			return strings.TrimSpace(m.amount(sum) + " " + currency)
		},
		"day":         m.day,
		"display":     m.display,
		"label":       m.fieldLabel,
		"codes":       m.codes,
		"meaning":     m.meaning,
		"units":       m.unitNames,
		"evidence":    m.evidence,
		"reasonName":  m.reasonName,
		"dayAndMonth": m.dayAndMonth,
		"auditDetail": m.auditDetail,
		"measurement": m.measurement,
		"duration":    m.duration,
	}
}

// act is a button that does something, as the template of that name shows it.
type act struct{ Path, Label, Means, Tone string }

// size writes a number of bytes for people: 772 kB.
func size(n int64) string {
	if n < 1000 {
		return strconv.FormatInt(n, 10) + " B"
	}
	v, units := float64(n), []string{"kB", "MB", "GB", "TB"}
	for _, u := range units {
		v /= 1000
		if v < 999.5 || u == "TB" {
			if v < 10 {
				return fmt.Sprintf("%.1f %s", v, u)
			}
			return fmt.Sprintf("%.0f %s", v, u)
		}
	}
	return ""
}

// grouped writes a whole number with narrow blanks between thousands.
func grouped(s string) string {
	for i := len(s) - 3; i > 0 && s[i-1] != '-'; i -= 3 {
		s = s[:i] + "\u202f" + s[i:]
	}
	return s
}

func clamp(f float64) float64 { return max(0, min(1, f)) }

// percent writes a confidence. It rounds down, so that only what is certain
// reads as 100 %.
func percent(f float64) string {
	f = clamp(f)
	if f == 1 {
		return "100\u202f%"
	}
	return fmt.Sprintf("%.1f\u202f%%", math.Floor(f*1000+1e-9)/10)
}

// moment writes a time in UTC; scripts turn it into the reader's own zone.
func moment(t time.Time) template.HTML {
	if t.IsZero() {
		return ""
	}
	t = t.UTC()
	return template.HTML(`<time datetime="` + t.Format(time.RFC3339) + `">` + t.Format("2006-01-02 15:04") + ` UTC</time>`)
}

// milliseconds writes a time that something took.
func milliseconds(n int) string {
	if n < 1000 {
		return strconv.Itoa(n) + " ms"
	}
	return fmt.Sprintf("%.1f s", float64(n)/1000)
}

// short is the beginning of a digest, enough to tell it from others.
func short(s string) string {
	s = strings.TrimPrefix(s, "sha256:")
	return s[:min(len(s), 12)]
}

// tells says whether what stands on the page says more than the value does: a
// currency sign, a decimal comma or blanks within a number do not.
func tells(kind, raw, value string) bool {
	keep := func(r rune) bool { return !unicode.IsSpace(r) }
	switch kind {
	case "money", "number", "percent":
		keep = unicode.IsDigit
	}
	bare := func(s string) string {
		return strings.Map(func(r rune) rune {
			if keep(r) {
				return unicode.ToUpper(r)
			}
			return -1
		}, s)
	}
	return raw != "" && bare(raw) != bare(value)
}

// query makes the query of a link from pairs of name and value; empty values
// are left out.
func query(pairs ...string) template.URL {
	v := queryValues(pairs...)
	if len(v) == 0 {
		return ""
	}
	return template.URL("?" + v.Encode())
}

// queryValues returns the parameters for pairs of name and value, without those whose value is empty.
func queryValues(pairs ...string) url.Values {
	v := url.Values{}
	for i := 0; i+1 < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			v.Set(pairs[i], pairs[i+1])
		}
	}
	return v
}

// groupIdentifier sets an IBAN in groups of four for the eye; what is copied
// stays the value.
func groupIdentifier(kind, value string) string {
	if kind != "iban" {
		return value
	}
	var b strings.Builder
	for i, r := range value {
		if i > 0 && i%4 == 0 {
			b.WriteRune('\u2009')
		}
		b.WriteRune(r)
	}
	return b.String()
}

// shown writes a canonical value of a kind for people: what is copied stays the value.
func (m messages) shown(kind, value string) string {
	switch kind {
	case "money", "number", "percent":
		if kind == "number" && mayBeYear(value) {
			return value
		}
		return m.amount(value)
	case "date":
		return m.day(value)
	}
	return groupIdentifier(kind, value)
}

// mayBeYear reports whether a canonical number is an integer from 1800 to 2199. Years have no thousands separator.
func mayBeYear(number string) bool {
	return len(number) == len("2000") && strings.Trim(number, "0123456789") == "" && number >= "1800" && number < "2200"
}

// amount writes a canonical amount as this language does: 1.234,50. What is none stays as it is.
func (m messages) amount(v string) string {
	if strings.Trim(v, "-.0123456789") != "" {
		return v
	}
	whole, cents, ok := strings.Cut(v, ".")
	sign := ""
	if strings.HasPrefix(whole, "-") {
		sign, whole = "−", whole[1:]
	}
	whole = strings.ReplaceAll(grouped(whole), "\u202f", m["language.thousands"])
	if ok {
		whole += m["language.decimal"] + cents
	}
	return sign + whole
}

// day writes a canonical date as this language does; what is none stays as it is.
func (m messages) day(v string) string {
	t, err := time.Parse(time.DateOnly, v)
	if err != nil {
		return v
	}
	return t.Format(m["language.day"])
}

// meaning says what a code of a field means, where people do not know it by heart: 380 is an invoice.
func (m messages) meaning(field, code string) string { return m["code."+field+"_"+code] }

// encodingMenu returns the common character encodings, and current if it is none of them.
func encodingMenu(current string) []string {
	if current == "" || slices.Contains(charset.Common, current) {
		return charset.Common
	}
	return slices.Concat(charset.Common, []string{current})
}
