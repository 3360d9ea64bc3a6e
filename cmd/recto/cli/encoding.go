package cli

import (
	"flag"
	"fmt"
	"os"

	"github.com/recto-edge/recto/node/sys/charset"
)

// EncodingVar defines the flag --encoding, which stores the usual name of a character encoding in name.
func EncodingVar(fs *flag.FlagSet, name *string, usage string) {
	fs.Func("encoding", usage, func(label string) (err error) {
		*name, err = charset.Canonical(label)
		return err
	})
}

// EncodingUsage describes --encoding for commands that read documents.
const EncodingUsage = "`name` of the character encoding of text files, such as windows-1250 (default: declared, UTF-8 or guessed)"

// DefaultEncoding returns the setting reading.encoding from the environment, for commands that read no configuration file.
func DefaultEncoding() (string, error) {
	const variable = "RECTO_READING_ENCODING"
	name, err := charset.Canonical(os.Getenv(variable))
	if err != nil {
		return "", fmt.Errorf("%s: %w", variable, err)
	}
	return name, nil
}
