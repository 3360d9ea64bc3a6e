// Package alphabet lists the languages that OCR supports, their scripts and what reading them needs. It imports only
// the standard library, so that package config can validate languages without depending on the OCR engine.
package alphabet

import (
	"fmt"
	"slices"
	"strings"
)

// Script is a writing system that OCR distinguishes. Its value is its English name, as in "text in Greek script".
type Script string

// The scripts. Vietnamese is separate from Latin because the built-in recogniser lacks most of its letters.
const (
	Latin      Script = "Latin"
	Han        Script = "Han" // Chinese characters and Japanese kana
	Greek      Script = "Greek"
	Cyrillic   Script = "Cyrillic"
	Hangul     Script = "Hangul"
	Thai       Script = "Thai"
	Hebrew     Script = "Hebrew"
	Arabic     Script = "Arabic"
	Vietnamese Script = "Vietnamese"
	Other      Script = "another" // Devanagari, Georgian, Tamil and others, which are detected but not read
)

// BuiltIn reports whether Recto reads the script without other software.
func (s Script) BuiltIn() bool { return s == Latin || s == Han }

// RightToLeft reports whether the script is written from right to left.
func (s Script) RightToLeft() bool { return s == Hebrew || s == Arabic }

// Language is a language that the setting reading.languages accepts.
type Language struct {
	Code       string // ISO 639-1
	Script     Script
	Tesseract  string // the name of Tesseract's language data; empty if the script is built in
	Diacritics string // the lower-case letters with diacritics, for a language in Latin script
}

// Package returns the Debian package with Tesseract's data for the language, or "" if the language is built in.
func (l Language) Package() string {
	if l.Tesseract == "" {
		return ""
	}
	return "tesseract-ocr-" + l.Tesseract
}

// Languages holds the supported languages, sorted by code. Callers must not modify it.
var Languages = []Language{
	{Code: "ar", Script: Arabic, Tesseract: "ara"},
	{Code: "be", Script: Cyrillic, Tesseract: "bel"},
	{Code: "bg", Script: Cyrillic, Tesseract: "bul"},
	{Code: "cs", Script: Latin, Diacritics: "áčďéěíňóřšťúůýž"},
	{Code: "da", Script: Latin, Diacritics: "æøåé"},
	{Code: "de", Script: Latin, Diacritics: "äöüß"},
	{Code: "el", Script: Greek, Tesseract: "ell"},
	{Code: "en", Script: Latin},
	{Code: "es", Script: Latin, Diacritics: "áéíñóúü"},
	{Code: "et", Script: Latin, Diacritics: "äõöüšž"},
	{Code: "fi", Script: Latin, Diacritics: "äöå"},
	{Code: "fr", Script: Latin, Diacritics: "àâæçèéêëîïôœùûüÿ"},
	{Code: "he", Script: Hebrew, Tesseract: "heb"},
	{Code: "hr", Script: Latin, Diacritics: "čćđšž"},
	{Code: "hu", Script: Latin, Diacritics: "áéíóöőúüű"},
	{Code: "is", Script: Latin, Diacritics: "áðéíóúýþæö"},
	{Code: "it", Script: Latin, Diacritics: "àèéìòù"},
	{Code: "ja", Script: Han},
	{Code: "kk", Script: Cyrillic, Tesseract: "kaz"},
	{Code: "ko", Script: Hangul, Tesseract: "kor"},
	{Code: "lt", Script: Latin, Diacritics: "ąčęėįšųūž"},
	{Code: "lv", Script: Latin, Diacritics: "āčēģīķļņšūž"},
	{Code: "mk", Script: Cyrillic, Tesseract: "mkd"},
	{Code: "mt", Script: Latin, Diacritics: "ċġħż"},
	{Code: "nl", Script: Latin, Diacritics: "éëïóöü"},
	{Code: "no", Script: Latin, Diacritics: "æøåéòô"},
	{Code: "pl", Script: Latin, Diacritics: "ąćęłńóśźż"},
	{Code: "pt", Script: Latin, Diacritics: "áâãàçéêíóôõú"},
	{Code: "ro", Script: Latin, Diacritics: "ăâîșțşţ"},
	{Code: "ru", Script: Cyrillic, Tesseract: "rus"},
	{Code: "sk", Script: Latin, Diacritics: "áäčďéíĺľňóôŕšťúýž"},
	{Code: "sl", Script: Latin, Diacritics: "čšž"},
	{Code: "sr", Script: Cyrillic, Tesseract: "srp"},
	{Code: "sv", Script: Latin, Diacritics: "åäöé"},
	{Code: "th", Script: Thai, Tesseract: "tha"},
	{Code: "tr", Script: Latin, Diacritics: "çğıöşüâî"},
	{Code: "uk", Script: Cyrillic, Tesseract: "ukr"},
	{Code: "vi", Script: Vietnamese, Tesseract: "vie"},
	{Code: "zh", Script: Han},
}

// Lookup returns the language with the given code.
func Lookup(code string) (Language, bool) {
	i := slices.IndexFunc(Languages, func(l Language) bool { return l.Code == code })
	if i < 0 {
		return Language{}, false
	}
	return Languages[i], true
}

// Codes returns the codes of the languages that are written in the script.
func (s Script) Codes() []string {
	var codes []string
	for _, l := range Languages {
		if l.Script == s {
			codes = append(codes, l.Code)
		}
	}
	return codes
}

// Select returns those of the codes whose languages are written in the script.
func (s Script) Select(codes []string) []string {
	return slices.DeleteFunc(s.Codes(), func(code string) bool { return !slices.Contains(codes, code) })
}

// CheckLanguages returns an error that names the first of the codes that is not a supported language.
func CheckLanguages(codes []string) error {
	for _, code := range codes {
		if _, ok := Lookup(code); ok {
			continue
		}
		supported := make([]string, len(Languages))
		for i, l := range Languages {
			supported[i] = l.Code
		}
		return fmt.Errorf("unknown language %q; the supported languages are %s", code, strings.Join(supported, ", "))
	}
	return nil
}
