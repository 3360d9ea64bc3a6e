package cli

import (
	"strings"
	"testing"
)

func TestAVX2KernelDisabled(t *testing.T) {
	const variable = "RECTO_READING_DISABLE_AVX2_KERNEL"
	t.Setenv("RECTO_WORKERS", "invalid, but not for this command")
	for value, want := range map[string]bool{"": false, "false": false, "true": true} {
		t.Setenv(variable, value)
		if got, err := AVX2KernelDisabled(); got != want || err != nil {
			t.Errorf("%q: got %t and error %v, want %t", value, got, err, want)
		}
	}
	t.Setenv(variable, "yes")
	if _, err := AVX2KernelDisabled(); err == nil || !strings.Contains(err.Error(), variable) {
		t.Errorf("an invalid value gives the error %v, which does not name the variable", err)
	}
}
