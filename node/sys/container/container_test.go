package container

import "testing"

func TestIsID(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]bool{
		"3f9a0c71be42": true, "012345678901": true,
		"": false, "recto": false, "cafe": false, "3f9a0c71be42a": false, "3F9A0C71BE42": false, "a-recto-node": false,
	} {
		if got := IsID(name); got != want {
			t.Errorf("IsID(%q) = %v, want %v", name, got, want)
		}
	}
}

func TestHasCommand(t *testing.T) {
	t.Parallel()
	for cmdline, want := range map[string]bool{
		"/usr/bin/recto\x00nodes\x00worker\x00--join\x00a\x00":             true,
		"/sbin/docker-init\x00--\x00/usr/bin/recto\x00nodes\x00worker\x00": true,
		"/usr/bin/recto\x00up\x00--name\x00nodes\x00worker\x00":            false,
		"/usr/bin/recto\x00nodes\x00rebuild\x00":                           false,
		"/sbin/init\x00nodes\x00worker\x00":                                false,
		"nodes\x00worker\x00":                                              false,
		"recto":                                                            false,
		"":                                                                 false,
	} {
		if got := hasCommand(cmdline, "nodes worker"); got != want {
			t.Errorf("hasCommand(%q) = %v, want %v", cmdline, got, want)
		}
	}
}
