package config

import "slices"

// Files returns the paths of the configuration file and of the certificates and keys that the configuration names.
func (c Config) Files() []string {
	files := []string{c.File, c.TLSCert, c.TLSKey, c.Blob.S3.CAFile, c.Blob.Azure.CAFile}
	return slices.DeleteFunc(files, func(path string) bool { return path == "" })
}
