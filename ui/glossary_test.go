package ui

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// glossary maps, for each language, a pattern of words to avoid to the term that the interface uses instead.
var glossary = map[string]map[string]string{
	"en": {
		`(?i)\b(seller|vendor)s?\b`: "supplier", `(?i)two-step`: "two-factor authentication", `Test and save`: "Save and test",
		`(?i)\baudits\b|\b(an|no|last|previous) audit( [^le]|[.,]|$)`: "comparison", `(?i)\b(train|trained|field) model|model training`: "extractor",
	},
	"de": {`Dokument(en)?typ|Dokumentenart`: "Dokumentart", `Verkäufer`: "Lieferant", `in zwei Schritten`: "Zwei-Faktor-Authentifizierung", `Änderungsprotokoll`: "Audit-Protokoll"},
	"fr": {
		`(?i)vendeur`: "fournisseur", `(?i)courriel`: "e-mail", `(?i)réglage`: "paramètre", `en deux étapes`: "double authentification",
		`(?i)modèles? d’export`: "profil d’export", `(?i)modèles? de nom`: "motif de nom",
	},
}

// The texts of the pages and of the connections use one term for one thing.
func TestMessagesFollowTheGlossary(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("../node/connect/*/en.json")
	if err != nil || len(files) == 0 {
		t.Fatalf("found no texts of connections: %v", err)
	}
	var sections []Section
	for _, file := range files {
		sections = append(sections, Section{Files: os.DirFS(filepath.Dir(file))})
	}
	for language, terms := range glossary {
		texts, err := readMessages(language, sections...)
		if err != nil {
			t.Fatal(err)
		}
		for pattern, term := range terms {
			avoided := regexp.MustCompile(pattern)
			for key, text := range texts {
				if word := avoided.FindString(text); word != "" && !strings.HasPrefix(key, serverGroup) && !strings.HasPrefix(key, formerGroup) && !strings.HasPrefix(key, "excel") {
					t.Errorf("%s, %s: write %q instead of %q", language, key, term, word)
				}
			}
		}
	}
}
