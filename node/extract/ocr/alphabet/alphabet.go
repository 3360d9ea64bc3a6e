// Package alphabet lists the languages that OCR supports and their letters with diacritics. It imports only the
// standard library, so that package config can validate languages without depending on the OCR engine.
package alphabet

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Diacritics holds the lower-case letters with diacritics of each language, by ISO 639-1 code. Callers must not modify it.
var Diacritics = map[string]string{
	"cs": "áčďéěíňóřšťúůýž", "da": "æøåé", "de": "äöüß", "en": "", "es": "áéíñóúü", "et": "äõöüšž",
	"fi": "äöå", "fr": "àâæçèéêëîïôœùûüÿ", "hr": "čćđšž", "hu": "áéíóöőúüű", "is": "áðéíóúýþæö",
	"it": "àèéìòù", "lt": "ąčęėįšųūž", "lv": "āčēģīķļņšūž", "mt": "ċġħż", "nl": "éëïóöü", "no": "æøåéòô",
	"pl": "ąćęłńóśźż", "pt": "áâãàçéêíóôõú", "ro": "ăâîșțşţ", "sk": "áäčďéíĺľňóôŕšťúýž", "sl": "čšž",
	"sv": "åäöé", "tr": "çğıöşüâî",
}

// CheckLanguages returns an error that names the first of the codes that is not a supported language.
func CheckLanguages(codes []string) error {
	for _, code := range codes {
		if _, ok := Diacritics[code]; !ok {
			supported := strings.Join(slices.Sorted(maps.Keys(Diacritics)), ", ")
			return fmt.Errorf("unknown language %q; the supported languages are %s", code, supported)
		}
	}
	return nil
}
