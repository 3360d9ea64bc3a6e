package settingtest

import "context"

// NoCipher implements migrate.Cipher for settings that are not encrypted.
type NoCipher struct{}

// Decrypt returns stored.
func (NoCipher) Decrypt(_ context.Context, _, _ string, stored []byte) ([]byte, bool, error) {
	return stored, false, nil
}

// Encrypt returns plain.
func (NoCipher) Encrypt(_ context.Context, _, _ string, plain []byte) ([]byte, error) {
	return plain, nil
}
