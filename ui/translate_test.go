package ui

import "testing"

// What the node says in English is read in the person's language, with what it fills in; a sentence within
// a sentence too. What nobody translated stays.
func TestSentencesAreTranslated(t *testing.T) {
	t.Parallel()
	u, err := New()
	if err != nil {
		t.Fatal(err)
	}
	for _, x := range []struct{ said, language, want string }{
		{"user name or password is wrong", "de", "Name oder Passwort ist falsch"},
		{"password is too short: use at least 12 characters, a few words are fine", "fr", "Le mot de passe est trop court : au moins 12 caractères, quelques mots conviennent"},
		{"document 0abc has been changed by anna (it is now at revision 4): reload it", "de", "anna hat dieses Dokument inzwischen geändert: Bitte neu laden"},
		{"document 0abc has been changed by anna (it is now at revision 4): reload it", "en", "anna has changed this document meanwhile: reload it"},
		{"it was delivered before: see\nMay", "fr", "Doublon : see\nMay"},
		{"it was delivered before: document 0abc", "en", "duplicate of an earlier document"},
		{"page 3: the JPEG is damaged; parts of the image may be missing", "de", "Seite 3: Das JPEG ist beschädigt; Teile des Bildes können fehlen"},
		// Stored documents may contain the former wording.
		{"page 3: the JPEG is not quite in order; parts of the picture may be missing", "de", "Seite 3: Das JPEG ist beschädigt; Teile des Bildes können fehlen"},
		{"another document may begin on page 2, with a probability of 85 %: the file was not split", "de", "Auf Seite 2 beginnt vielleicht ein anderes Dokument: Die Datei wurde nicht getrennt"},
		{`there is no user "carl 100%s"`, "de", `Es gibt keinen Benutzer "carl 100%s"`},
		{"document 0abc is reading: it can be reviewed once it has been processed", "fr", "Ce document pourra être vérifié dès qu’il sera traité"},
		{"minio.example:9000 is unreachable: check that it is running, that the address is correct, and that it supports https", "de", "minio.example:9000 antwortet nicht: Prüfen Sie, ob der Server läuft, die Adresse und ob er https spricht"},
		{`there is no database books at db.example: ask a DBA to run CREATE DATABASE books (SQLSTATE 3D000)`, "fr", "Il n’y a pas de base books sur db.example : un DBA la crée avec CREATE DATABASE books (SQLSTATE 3D000)"},
		{`db.example does not recognise the access key "recto"`, "en", `db.example does not recognise the access key "recto"`},
		{"better: on 42 documents from 17 vendors it extracts 0.210 more correct fields per document (90 % interval 0.050 to 0.400)", "de", "besser: bei 42 Dokumenten von 17 Lieferanten liest es je Dokument 0.210 Felder mehr richtig (zu 90 % zwischen 0.050 und 0.400)"},
		{"something new", "de", "something new"},
	} {
		if got := u.In(x.language).Said(x.said); got != x.want {
			t.Errorf("%s: %q is %q, want %q", x.language, x.said, got, x.want)
		}
	}
}
