//go:build !linux

package filing

import (
	"errors"
	"os"
)

// renameExclusive returns errors.ErrUnsupported.
func renameExclusive(*os.File, string, *os.File, string) error { return errors.ErrUnsupported }
