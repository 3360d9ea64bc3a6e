package cli

import (
	"os"

	"github.com/recto-edge/recto/node/config"
)

// AVX2KernelDisabled reports whether the environment sets reading.disable_avx2_kernel. It serves the commands that run
// OCR without a node's configuration, and ignores the variables of all other keys.
func AVX2KernelDisabled() (bool, error) {
	var cfg config.Config
	err := cfg.ApplyEnvironment(func(variable string) string {
		if variable != config.Variable("reading.disable_avx2_kernel") {
			return ""
		}
		return os.Getenv(variable)
	})
	return cfg.Reading.DisableAVX2Kernel, err
}
